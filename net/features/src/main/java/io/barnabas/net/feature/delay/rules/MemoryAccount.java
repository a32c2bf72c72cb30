package io.barnabas.net.feature.delay.rules;

import io.barnabas.log.MemoryShare;

/**
 * The memory that one schedule holds of a share that all schedules of the node use. Nothing waits for it: while it is used up,
 * intents are short and no record is carried forward. So a topic that is stuck can slow the others down, but not stop them.
 */
public final class MemoryAccount implements AutoCloseable {

    private final MemoryShare share;
    private long held;
    private boolean isSuspended;

    public MemoryAccount(MemoryShare share) {
        this.share = share;
    }

    /** Sets whether {@link #tryTake} fails, so that the memory is left to the schedules that deliver. */
    public void suspend(boolean suspends) {
        isSuspended = suspends;
    }

    boolean hasRoom() {
        return share.taken() < share.size();
    }

    boolean tryTake(long bytes) {
        boolean isTaken = !isSuspended && share.tryTake(bytes);
        held += isTaken ? bytes : 0;
        return isTaken;
    }

    /** Counts bytes that were loaded while there was {@link #hasRoom room}. */
    void take(long bytes) {
        share.take(bytes);
        held += bytes;
    }

    void give(long bytes) {
        share.give(bytes);
        held -= bytes;
    }

    @Override
    public void close() {
        give(held);
    }
}
