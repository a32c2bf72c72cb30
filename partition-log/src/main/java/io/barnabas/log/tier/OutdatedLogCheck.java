package io.barnabas.log.tier;

import io.barnabas.log.LostDataException;
import io.barnabas.log.PartitionReplica.EpochEnd;
import io.barnabas.log.PartitionReplica.Offsets;
import io.barnabas.log.RemoteStorageConfig;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.rules.Manifest;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares a replica's log with the manifest, before its first election. As the leader of an old copy it would give up the newer
 * uploads, and use their offsets again. A partition's only voter is stopped, because no other replica can show that its disk is old.
 * Any replica also notes where the uploads end while the whole cluster may be an old copy, for {@link UploadsAtStart}.
 *
 * @param knownEpoch the highest leader epoch that the replica or the metadata knows
 * @param mayStop whether the replica must have all uploaded records
 */
public record OutdatedLogCheck(LocalLog local, RemoteLog remote, TieredStorage node, int knownEpoch, boolean mayStop) {

    private static final Logger LOG = LoggerFactory.getLogger(OutdatedLogCheck.class);

    /** An outage of the store must not keep a partition offline, but the wait for the checks of others is no outage. */
    static SharedTimeout newTimeout() {
        return new SharedTimeout(CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS));
    }

    /** Stops the replica if its log is outdated. Completes normally in any case, and has no effect after that. */
    public CompletableFuture<Void> run() {
        LogConfig.Tiering tiering = local.config().tiering();
        Optional<RemoteStorageConfig> config = node.config();
        if (!tiering.isEnabled()
                || tiering.needsRepair()
                || config.filter(this::isNeeded).isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        UploadsAtStart uploads = remote.uploadsAtStart();
        uploads.begin();
        return node.checkTimeout()
                .limit(CompletableFuture.supplyAsync(() -> read(config.get()), node.downloads()))
                .thenAccept(found -> {
                    uploads.found(found);
                    found.filter(manifest -> mayStop && continuesLog(manifest))
                            .ifPresent(manifest -> stop(manifest, config.get().store()));
                })
                .exceptionally(error -> {
                    Throwable cause = error.getCause();
                    LOG.warn(
                            "{} starts without comparing its log with the remote storage: {}",
                            local.name(),
                            cause instanceof TimeoutException ? "no answer in time" : String.valueOf(cause));
                    return null;
                });
    }

    private boolean isNeeded(RemoteStorageConfig config) {
        return mayStop || config.store().ancestry() != ObjectStore.Ancestry.OWN;
    }

    private Optional<Manifest> read(RemoteStorageConfig config) {
        // The cluster has usually renewed its claim while this check waited for its turn.
        if (!isNeeded(config)) {
            return Optional.empty();
        }
        try {
            return remote.uploadsAtStart().read(config);
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    /**
     * Whether the manifest has the log's last record, by its epoch, and is newer than the log: it has more records, or is of a
     * leader that this node has forgotten. A log that has gone on with other records keeps them.
     */
    private boolean continuesLog(Manifest manifest) {
        Offsets offsets = local.offsets();
        long end = offsets.logEndOffset();
        if (manifest.endOffset() < end
                || (manifest.endOffset() == end && manifest.stamp().leaderEpoch() <= knownEpoch)) {
            return false;
        }
        int epoch = manifest.epochOf(end - 1);
        return epoch < 0
                || offsets.localStartOffset() == end
                || local.endOf(epoch).equals(new EpochEnd(epoch, end));
    }

    private void stop(Manifest manifest, ObjectStore store) {
        String reason = "ends at offset " + local.offsets().logEndOffset() + " in epoch " + knownEpoch
                + ", but its uploads end at offset " + manifest.endOffset() + " in epoch "
                + manifest.stamp().leaderEpoch() + ", so its disk may be an old copy"
                + " (first read docs/operate/clones.md), unless a clone had made those uploads";
        local.fail(reason, new LostDataException(reason));
        try {
            store.reportUploadsAhead();
        } catch (IOException e) {
            LOG.warn(
                    "{}: the cluster has not learned that its uploads are newer than its disks: {}",
                    local.name(),
                    e.getMessage());
        }
    }
}
