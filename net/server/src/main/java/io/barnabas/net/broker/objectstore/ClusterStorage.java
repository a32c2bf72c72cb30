package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.metadata.rules.image.MetadataImage;
import java.util.Optional;

/** A node's access to the cluster's objects, which follows {@code storage.url}. No method waits for the store. */
public final class ClusterStorage {
    private Optional<Opened> opened = Optional.empty();
    private long index = -1;
    private volatile Optional<BackupStatus> backup = Optional.empty();

    private record Opened(String url, String id, GuardedStore store) {}

    /** Returns the cluster's objects as of the newest image seen; the same instance as long as URL and id are. */
    public synchronized Optional<ObjectStore> at(MetadataImage image) {
        if (image.index() > index) {
            index = image.index();
            opened = StorageLayout.url(image)
                    .flatMap(url -> StorageLayout.id(image).map(id -> open(url, id)));
        }
        return opened.map(Opened::store);
    }

    private Opened open(String url, String id) {
        return opened.filter(old -> old.url().equals(url) && old.id().equals(id))
                // Only 'config set' creates the cluster's directory, so nothing is written into an empty mount point.
                .orElseGet(() ->
                        new Opened(url, id, StorageUrl.parse(url).child(id).open()));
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
