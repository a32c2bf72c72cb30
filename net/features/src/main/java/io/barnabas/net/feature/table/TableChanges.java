package io.barnabas.net.feature.table;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.TableMessages.Order;
import io.barnabas.net.broker.objectstore.TableSetup;
import io.barnabas.net.feature.table.shared.TableStore;
import io.barnabas.net.feature.table.shared.TableStore.StoredBuild;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Rebuilds and deletes tables. Methods block, and may be repeated. */
record TableChanges(Tables tables, ConverterOrders orders) {
    /** Bounds the time and the heap of one request. */
    private static final int DELETED_AT_ONCE = 500;

    /** Requests the build after the one in the order, and returns its number. */
    int rebuild(Order order) throws IOException {
        TableStore store = storeFor(order);
        if (!isAppending(order)) {
            throw AdminException.refused("topic '" + order.topic() + "' does not have table.mode=append");
        }
        orders.requireOwner(false);
        int newest = store.builds(order.topic()).stream()
                .mapToInt(StoredBuild::number)
                .max()
                .orElse(0);
        if (newest != order.build() && newest != order.build() + 1) {
            throw AdminException.refused("the table has changed meanwhile; run the command again");
        } else if (newest == order.build() && !order.dryRun()) {
            StoredBuild next = store.unused(order.topic(), newest + 1);
            store.commit(next, TableStore.REQUESTED);
            return next.number();
        }
        return order.build() + 1;
    }

    /** Deletes some files of a build, and returns whether all are gone. */
    boolean delete(Order order) throws IOException {
        TableStore store = storeFor(order);
        List<StoredBuild> builds = store.builds(order.topic());
        Optional<StoredBuild> found =
                builds.stream().filter(one -> one.number() == order.build()).findFirst();
        if (found.isEmpty()) {
            return true;
        }
        StoredBuild build = found.get();
        boolean isBegun = build.hint().equals(TableStore.DELETING);
        if (!isBegun && build.equals(builds.getFirst()) && isAppending(order)) {
            throw AdminException.refused("topic '" + order.topic() + "' is still converted to this table; first run"
                    + " 'barnabas topic alter " + order.topic() + " --config table.mode=off'");
        }
        orders.requireOwner(true);
        if (order.dryRun()) {
            return false;
        } else if (!isBegun) {
            store.commit(build, TableStore.DELETING);
        }
        String hint = build.directory() + TableStore.HINT;
        for (String name : List.of(TableStore.DATA, TableStore.METADATA)) {
            String directory = build.directory() + name;
            AtomicInteger taken = new AtomicInteger();
            List<ObjectStore.Listed> some = store.objects()
                    .listAfter(
                            directory,
                            "",
                            listed -> !listed.name().endsWith("/")
                                    && !hint.equals(directory + listed.name())
                                    && taken.incrementAndGet() <= DELETED_AT_ONCE,
                            () -> {});
            store.objects()
                    .delete(some.stream()
                            .map(listed -> directory + listed.name())
                            .toList());
            if (some.size() == DELETED_AT_ONCE) {
                return false;
            }
        }
        store.objects().delete(List.of(hint));
        return true;
    }

    private TableStore storeFor(Order order) throws IOException {
        TopicNames.validationError(order.topic()).ifPresent(error -> {
            throw AdminException.invalid(error);
        });
        orders.currentImage();
        return tables.requireStore();
    }

    private boolean isAppending(Order order) {
        return orders.broker()
                .image()
                .topic(order.topic())
                .filter(topic -> TableSetup.isAppending(topic.configs()))
                .isPresent();
    }
}
