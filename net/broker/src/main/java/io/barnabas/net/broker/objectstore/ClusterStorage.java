package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.image.MetadataImage;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;

/** A node's access to the cluster's objects, which follows {@code storage.url}. No method waits for the store. */
public final class ClusterStorage {
    private Optional<Opened> opened = Optional.empty();
    private long index = -1;
    private volatile Optional<BackupStatus> backup = Optional.empty();
    private final ClaimTasks tasks = new ClaimTasks(this);
    private Optional<Member> member = Optional.empty();
    private Optional<ObjectStore> objects = Optional.empty();
    private List<Object> view = List.of();

    /** A running node. The incarnation identifies its process. */
    public record Member(MetadataQuorum quorum, int nodeId, UUID incarnation, LongSupplier clockMs) {}

    private record Opened(String url, String id, GuardedStore store, Optional<Ownership> ownership) {}

    /** Makes all later changes of objects depend on the cluster's ownership. A node calls this first, and runs the tasks. */
    public synchronized ClaimTasks join(Member node) {
        member = Optional.of(node);
        opened = Optional.empty();
        index = -1;
        return tasks;
    }

    /** Returns the cluster's objects as of the newest image seen; the same instance as long as URL, id and owner are. */
    public synchronized Optional<ObjectStore> at(MetadataImage image) {
        if (image.index() > index) {
            index = image.index();
            Optional<Opened> next = StorageLayout.url(image)
                    .flatMap(url -> StorageLayout.id(image).map(id -> open(url, id)));
            List<Object> nextView = StorageLayout.claim(image).view();
            if (!next.equals(opened) || !nextView.equals(view)) {
                objects = next.map(
                        one -> one.ownership().<ObjectStore>map(OwnedStore::new).orElse(one.store()));
            }
            opened = next;
            view = nextView;
        }
        return objects;
    }

    private Opened open(String url, String id) {
        return opened.filter(old -> old.url().equals(url) && old.id().equals(id))
                .orElseGet(() -> {
                    // Only commands create the cluster's directory, so nothing is written into an empty mount point.
                    StorageUrl root = StorageUrl.parse(url);
                    GuardedStore store = root.child(id).open();
                    return new Opened(url, id, store, member.map(node -> new Ownership(node, root, id, store)));
                });
    }

    synchronized Optional<Ownership> ownership() {
        member.ifPresent(node -> at(node.quorum().image()));
        return opened.flatMap(Opened::ownership);
    }

    ClaimTasks tasks() {
        return tasks;
    }

    /** This node's requests to the store; empty when the cluster has none. */
    public synchronized Optional<Usage> usage() {
        return opened.map(Opened::store).map(GuardedStore::usage);
    }

    /** The state of the metadata backup; empty without a store, and on nodes that do not lead the quorum. */
    public Optional<BackupStatus> backup() {
        return backup;
    }

    /** Publishes what {@link #backup} returns. */
    public void report(Optional<BackupStatus> status) {
        backup = status;
    }
}
