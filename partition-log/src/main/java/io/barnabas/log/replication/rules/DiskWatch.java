package io.barnabas.log.replication.rules;

/**
 * Notices when a leader's disk stands still while its followers' disks go on. A disk that works through a long queue does not
 * stand still: another leader would only add an election to the load.
 */
public final class DiskWatch {

    /** Longer than a disk takes that is only busy. */
    private static final long TIMEOUT_NS = 3_000_000_000L;

    private long writtenTo = Long.MAX_VALUE;
    private long turns;
    private long sinceNs;
    private boolean still;

    /**
     * Checks a leader's disk. When the high watermark is beyond the leader's own durable offset, the followers' disks go on.
     *
     * @param syncedOffset the offset up to which the leader's own disk has the log
     * @param queueTurns a number that changes while the queue moves in which the log waits for the disk
     * @return whether the disk has stood still for too long
     */
    public boolean standsStill(long syncedOffset, long highWatermark, long queueTurns, long nowNs) {
        if (syncedOffset != writtenTo || syncedOffset >= highWatermark || queueTurns != turns) {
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
