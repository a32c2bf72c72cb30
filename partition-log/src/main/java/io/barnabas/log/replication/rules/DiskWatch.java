package io.barnabas.log.replication.rules;

/**
 * Notices when a leader's disk stands still while its followers' disks go on. A disk that works quickly through a queue of
 * thousands of logs does not stand still: another leader would only add an election to the load.
 */
public final class DiskWatch {

    /** Longer than a disk takes that is only busy. */
    private static final long TIMEOUT_NS = 3_000_000_000L;

    /** A disk that writes so many other logs within the timeout is busy. One that writes fewer may be failing. */
    private static final long BUSY_TURNS = 1_000;

    private long writtenTo = Long.MAX_VALUE;
    private long turns;
    private long sinceNs;
    private boolean still;

    /**
     * Checks a leader's disk. When the high watermark is beyond the leader's own durable offset, the followers' disks go on.
     *
     * @param syncedOffset the offset up to which the leader's own disk has the log
     * @param queueTurns the number of logs whose turn has come in the queue in which this one waits for the disk
     * @return whether the disk has stood still for too long
     */
    public boolean standsStill(long syncedOffset, long highWatermark, long queueTurns, long nowNs) {
        if (syncedOffset != writtenTo || syncedOffset >= highWatermark || queueTurns - turns >= BUSY_TURNS) {
            turns = queueTurns;
            writtenTo = syncedOffset;
            sinceNs = nowNs;
        } else if (nowNs - sinceNs > TIMEOUT_NS) {
            still = true;
        }
        return still;
    }

    /** Whether the disk stood still and has written nothing since: its replica must not lead. */
    public boolean standsStill() {
        return still;
    }

    /** Notes that the disk has written something. */
    public void moves() {
        still = false;
    }
}
