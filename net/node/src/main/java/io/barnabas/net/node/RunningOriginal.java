package io.barnabas.net.node;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.metadata.rules.claim.OwnerRecord;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.net.broker.objectstore.ClusterStorage;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.broker.objectstore.rules.BackupName;
import io.barnabas.net.common.config.DynamicKeys;
import java.io.IOException;
import java.util.Comparator;
import java.util.Optional;

/**
 * Keeps a clone of a cluster below level 10 from finishing its upgrade. Its directory in the bucket has no owner yet, so the clone
 * would take it. Only the original's metadata backups show that it still runs. For any thread.
 */
final class RunningOriginal {

    /** A longer interval of backups is not awaited, because the cluster serves no clients meanwhile. */
    private static final long LONGEST_INTERVAL_MS = 60_000;

    private static final long LATE_MS = 10_000;

    private Optional<BackupName> seen = Optional.empty();
    private long seenMs;

    /** Returns why the upgrade must wait. Blocks. A store that fails cannot stop an upgrade. */
    Optional<String> refusal(MetadataImage image, long nowMs) {
        Optional<ObjectStore> store = new ClusterStorage().at(image);
        try {
            if (store.isEmpty() || store.get().get(OwnerRecord.KEY).isPresent()) {
                return Optional.empty();
            }
            return refusal(
                    store.get().list(StorageLayout.BACKUPS).stream()
                            .flatMap(listed -> BackupName.parse(listed.name()).stream())
                            .max(Comparator.naturalOrder()),
                    DynamicKeys.STORAGE_BACKUP_INTERVAL_MS.in(NodeOverrides.ofAll(image)),
                    nowMs);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    synchronized Optional<String> refusal(Optional<BackupName> newest, long intervalMs, long nowMs) {
        if (!newest.equals(seen)) {
            seen = newest;
            seenMs = nowMs;
        }
        // The writer's clock may be ahead.
        long leftMs = newest.map(name ->
                        Math.min(name.timeMs(), seenMs) + Math.min(intervalMs, LONGEST_INTERVAL_MS) + LATE_MS - nowMs)
                .orElse(0L);
        return leftMs <= 0
                ? Optional.empty()
                : Optional.of(
                        "the remote storage has a metadata backup of a moment ago, so another copy of this cluster may still use it."
                                + " If you have just stopped the nodes, repeat the command in "
                                + Math.ceilDiv(leftMs, 1_000) + " s."
                                + " If this is a clone, start it without access to the remote storage");
    }
}
