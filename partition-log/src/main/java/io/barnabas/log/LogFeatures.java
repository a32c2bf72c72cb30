package io.barnabas.log;

import java.util.function.BooleanSupplier;

/**
 * The formats that a node's replicas may use at the cluster's feature level. A supplier may become true while the node runs,
 * and then stays true; by then no earlier release opens the node's directories.
 *
 * @param recoveryPoints whether every release that may have run on these directories has kept the recovery points up to date
 * @param journal whether small writes may be made durable in the journal of their log directory
 * @param roundFrames whether one frame may carry the messages of many partitions
 * @param filesOnFirstWrite whether a replica may have no files until its first batch is written
 * @param keyFilters whether segments may have key filters, on the disks and in the remote storage
 * @param formerBatches whether snapshots may have the last batches of each producer under former leaders
 * @param highWatermarks whether recovery points may have the high watermark
 * @param evictedProducers whether snapshots may leave out the producers that were evicted to files
 * @param removedOffsets whether replicas store and compare how far tombstones and transaction markers were removed
 */
public record LogFeatures(
        boolean recoveryPoints,
        BooleanSupplier journal,
        BooleanSupplier roundFrames,
        BooleanSupplier filesOnFirstWrite,
        BooleanSupplier keyFilters,
        BooleanSupplier formerBatches,
        BooleanSupplier highWatermarks,
        BooleanSupplier evictedProducers,
        BooleanSupplier removedOffsets) {

    /** The features of the newest level. */
    public static final LogFeatures ALL = new LogFeatures(
            true, () -> true, () -> true, () -> true, () -> true, () -> true, () -> true, () -> true, () -> true);
}
