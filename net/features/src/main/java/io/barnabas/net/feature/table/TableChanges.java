package io.barnabas.net.feature.table;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.TableMessages.Order;
import io.barnabas.net.broker.objectstore.TableSetup;
import io.barnabas.net.feature.table.shared.Stage;
import io.barnabas.net.feature.table.shared.TableStore;
import io.barnabas.net.feature.table.shared.TableStore.StoredBuild;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Rebuilds and deletes tables. Methods block, and may be repeated. */
record TableChanges(Tables tables, ConverterOrders orders, TableDescriptions descriptions) {
    /** Bounds the time and the heap of one request. */
    private static final int DELETED_AT_ONCE = 500;

    /**
     * Requests a build that replaces the one in the order, unless there is one, and returns its number. An order that accepts a
     * loss also confirms that build.
     */
    int rebuild(Order order) throws IOException {
        TableStore store = storeFor(order);
        if (!isConverted(order)) {
            throw AdminException.refused("topic '" + order.topic() + "' has table.mode=off");
        }
        TableSetup.levelError(orders.broker().image(), "'barnabas table rebuild'")
                .ifPresent(error -> {
                    throw AdminException.refused(error);
                });
        orders.requireOwner(false);
        TableStore.Lineup lineup = store.lineup(order.topic());
        Optional<StoredBuild> staged = lineup.staged().filter(descriptions::isRebuilding);
        if (staged.isEmpty() && !lineup.serving().map(StoredBuild::number).equals(Optional.of(order.build()))) {
            // The request is repeated, and its rebuild has already ended.
            return lineup.serving()
                    .map(StoredBuild::number)
                    .filter(number -> number > order.build())
                    .orElseThrow(
                            () -> AdminException.refused("the table has changed meanwhile; run the command again"));
        }
        StoredBuild next = staged.orElse(store.unused(order.topic(), lineup.nextNumber()));
        if (order.dryRun()) {
            return next.number();
        } else if (staged.isEmpty()) {
            store.changeStage(next, _ -> order.acceptsLoss() ? Stage.CONFIRMED : Stage.BUILDING);
            store.commit(next, TableStore.REQUESTED);
        } else if (order.acceptsLoss()) {
            store.changeStage(next, present -> present.equals(Stage.SERVING) ? present : Stage.CONFIRMED);
        }
        return next.number();
    }

    /** Deletes some files of a build, and returns whether all are gone. */
    boolean delete(Order order) throws IOException {
        TableStore store = storeFor(order);
        TableStore.Lineup lineup = store.lineup(order.topic());
        Optional<StoredBuild> found = lineup.all().stream()
                .filter(one -> one.number() == order.build())
                .findFirst();
        if (found.isEmpty()) {
            return true;
        }
        StoredBuild build = found.get();
        boolean isBegun = build.hint().equals(TableStore.DELETING);
        if (!isBegun && lineup.serving().equals(found) && isConverted(order)) {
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
        store.objects().discardUnfinished(build.directory() + TableStore.DATA);
        store.objects().delete(List.of(hint));
        store.objects().delete(List.of(build.directory() + TableStore.STAGE));
        return true;
    }

    private TableStore storeFor(Order order) throws IOException {
        TopicNames.validationError(order.topic()).ifPresent(error -> {
            throw AdminException.invalid(error);
        });
        orders.currentImage();
        return tables.requireStore();
    }

    private boolean isConverted(Order order) {
        return orders.broker()
                .image()
                .topic(order.topic())
                .filter(topic -> TableSetup.isConverted(topic.configs()))
                .isPresent();
    }
}
