package io.barnabas.log.replication.rules;

/** Detects a leader whose high watermark stands still while records wait, as when the disks of a majority hang. */
public final class CommitWatch {

    /** Far longer than a commit takes on a busy cluster. */
    private static final long TIMEOUT_NS = 10_000_000_000L;

    private int epoch = -1;
    private long highWatermark;
    private long sinceNs;

    /** Records the offsets of a leader, and returns whether records have waited too long without any commit. */
    public boolean isStalled(int leaderEpoch, long committed, long endOffset, long nowNs) {
        return waitedNs(leaderEpoch, committed, endOffset, nowNs) > TIMEOUT_NS;
    }

    /** Records the offsets of a leader, and returns for how long records have waited without any commit. */
    public long waitedNs(int leaderEpoch, long committed, long endOffset, long nowNs) {
        if (leaderEpoch != epoch || committed != highWatermark || committed >= endOffset) {
            epoch = leaderEpoch;
            highWatermark = committed;
            sinceNs = nowNs;
        }
        return nowNs - sinceNs;
    }
}
