package io.barnabas.net.feature.delay.rules;

import java.util.function.ObjLongConsumer;

/** The partitions of the topic that a {@link Takeover} searches. */
public interface TargetLogs {
    long endOffset(int partition) throws InterruptedException;

    /** Returns an offset below which no record has this timestamp or a later one. */
    long offsetAt(int partition, long timeMs) throws InterruptedException;

    /** Reads a few batches from an offset on, and reports each delivered record with its offset. */
    Chunk read(int partition, long from, ObjLongConsumer<RecordOrigin> found) throws InterruptedException;

    /**
     * The result of a read.
     *
     * @param next the offset to read next
     * @param completeFrom the offset after the last record that retention or compaction has removed from the range, or else
     *     the beginning of the range
     */
    record Chunk(long next, long completeFrom, long bytes) {}
}
