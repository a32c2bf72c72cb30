package io.barnabas.net.feature.backup;

import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.net.broker.objectstore.ClusterStorage;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** The backups of the metadata in the remote storage: at intervals, and of each topic before it is deleted. */
public final class BackupFeature implements Feature {

    private final FinalBackups finalBackups;
    private final MetadataBackups backups;

    /** Creates the feature; backups that are too large for the heap pass through a file in the directory. */
    public BackupFeature(Broker broker, ClusterStorage storage, Path directory) {
        this.finalBackups = new FinalBackups(broker, broker.quorum(), storage, directory);
        this.backups = new MetadataBackups(broker, broker.quorum(), broker.tasks(), storage, directory);
    }

    /** Completes when a topic may be deleted. */
    public CompletableFuture<Void> beforeDeleting(TopicInfo topic) {
        return finalBackups.beforeDeleting(topic);
    }

    @Override
    public void register(Extensions node) {
        // The state of the backups is part of the reports on tiered storage.
    }

    @Override
    public void start() {
        backups.start();
    }

    @Override
    public void stop() {
        backups.close();
    }

    @Override
    public void close() {
        finalBackups.close();
    }
}
