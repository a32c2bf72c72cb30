package io.barnabas.net.broker;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.MemoryShare;

/**
 * The memory for the records that a node reads and writes itself, such as dead letters and scheduled records.
 *
 * <p>A thread takes from {@code writing}, {@code reading} and {@code decompression} in this order, and from each only once at a
 * time, so that no two threads wait for each other. It gives everything back before it waits for a client or for a retry.
 *
 * @param writing records from when they are collected for a batch until the write is answered
 * @param reading batches while they are examined, and the copies of their current record
 * @param fetching takes the place of {@code reading} for reads through a leader, which may be frozen
 * @param scheduled the bookkeeping of delayed deliveries; no thread waits for it
 * @param scheduleIndexes the indexes of schedule topics, which move to the disk when it is used up
 * @param orderedQueues the keys and records that leaders have read ahead for ordered queues; no thread waits for it
 */
public record RecordMemory(
        MemoryShare writing,
        MemoryShare reading,
        MemoryShare fetching,
        DecompressionBudget decompression,
        MemoryShare scheduled,
        MemoryShare scheduleIndexes,
        MemoryShare orderedQueues) {

    private static final double FOR_WRITING = 0.08;
    private static final double FOR_READING = 0.05;
    private static final double FOR_SCHEDULED = 0.03;
    private static final double FOR_SCHEDULE_INDEXES = 0.02;
    private static final double FOR_ORDERED_QUEUES = 0.08;

    /** Creates the shares of a heap. */
    public static RecordMemory of(long heap, DecompressionBudget decompression) {
        return new RecordMemory(
                new MemoryShare("writing records", (long) (heap * FOR_WRITING)),
                new MemoryShare("reading records", (long) (heap * FOR_READING)),
                new MemoryShare("fetching records", (long) (heap * FOR_READING)),
                decompression,
                new MemoryShare("scheduled records", (long) (heap * FOR_SCHEDULED)),
                new MemoryShare("indexes of scheduled records", (long) (heap * FOR_SCHEDULE_INDEXES)),
                new MemoryShare("ordered queues", (long) (heap * FOR_ORDERED_QUEUES)));
    }

    /** The bytes of all shares except {@code decompression}, which is shared with the logs. */
    public long size() {
        return writing.size()
                + reading.size()
                + fetching.size()
                + scheduled.size()
                + scheduleIndexes.size()
                + orderedQueues.size();
    }

    /** The decompressed size of the largest record of an ordinary topic that the node holds whole. */
    public int largestRecord() {
        return (int) Math.min(reading.size() * 3 / 4, 256 << 20);
    }
}
