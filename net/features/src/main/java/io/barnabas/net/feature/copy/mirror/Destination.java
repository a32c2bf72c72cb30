package io.barnabas.net.feature.copy.mirror;

import io.barnabas.net.feature.copy.batch.CopiedBatches;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The log into which one partition is copied: a replica of this node for a link, or a partition of a cluster for {@code barnabas
 * follow}. No method may wait for a disk or the network, since one thread serves many partitions. A future fails with an exception
 * whose message tells the operator why; the copying then begins anew with {@link #tail}.
 */
public interface Destination {

    /**
     * The end of the copy.
     *
     * @param from the first offset that was read
     * @param end the committed end offset, beyond which the log has nothing
     * @param hashes the hashes of the committed records from {@code from} on, by offset
     */
    record Tail(long from, long end, boolean isCompacted, Map<Long, Long> hashes) {}

    /**
     * Offsets of which the source has removed records before they were copied.
     *
     * @param to the offset after the last one
     */
    record Removed(Cause cause, long from, long to) {

        /** The way in which the source removed them. */
        public enum Cause {
            /** All records of the range are gone. */
            RETENTION,
            /** Superseded records are gone, and possibly tombstones. */
            COMPACTION
        }
    }

    /** Reads the last {@link io.barnabas.net.feature.copy.mirror.rules.Overlap#OFFSETS} offsets. No append is under way. */
    CompletableFuture<Tail> tail();

    /** Reads as {@link #tail} does, but before an earlier offset. The range is empty if the log is not at hand. */
    default CompletableFuture<Tail> before(long offset) {
        return CompletableFuture.completedFuture(new Tail(offset, offset, true, Map.of()));
    }

    /** Whether a divergence is stored, which another process may have found. Called after {@link #tail}. */
    default boolean hasDiverged() {
        return false;
    }

    /**
     * Takes note of removed records. The copy passes them only when the future has completed.
     */
    CompletableFuture<Void> note(Removed removed);

    /**
     * Appends batches behind those of the earlier calls, which need not be committed yet.
     *
     * @param released to be run once, when the bytes are not needed any more, also after a failure
     * @return completes when the batches are committed
     */
    CompletableFuture<Void> append(CopiedBatches batches, Runnable released);

    /** The number of the source's batches that one append may have. */
    int maxBatches();
}
