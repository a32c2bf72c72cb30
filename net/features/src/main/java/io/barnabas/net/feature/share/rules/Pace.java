package io.barnabas.net.feature.share.rules;

import java.util.List;

/**
 * The speed at which a member of a share group finishes records, which decides on its portion of a partition's locks. By default,
 * a client asks for 500 records and takes a batch of any size, so a few members would hold all locks while the others idle.
 */
public final class Pace {

    /** The portion of a member whose speed is not known yet. */
    private static final int FIRST_PORTION = 16;
    /** Less work than this is not worth dividing among members. */
    private static final long LEAST_WORK_MS = 20;
    /** A member that is alone leaves room for this many like it, which may be about to join. */
    private static final int EXPECTED_MEMBERS = 4;

    /** 0 while it is not known. */
    private double recordsPerMs;

    private long servedMs;
    private long activeMs;
    private double finished;
    private long inResponse;

    public Pace(long nowMs) {
        this.servedMs = nowMs;
        this.activeMs = nowMs;
    }

    /** Notes that the member has sent a fetch, whose records from all partitions count together. */
    public synchronized void beginFetch() {
        inResponse = 0;
    }

    public synchronized void served(long records, long nowMs) {
        inResponse += records;
        finished = 0;
        servedMs = nowMs;
        activeMs = nowMs;
    }

    /** Measures the speed, also by acknowledgements that come too late. */
    public synchronized void acknowledged(List<Acknowledgement> said, long nowMs) {
        for (Acknowledgement one : said) {
            finished += one.kind() == Acknowledgement.Kind.RENEW ? 0 : one.lastOffset() - one.firstOffset() + 1;
        }
        recordsPerMs = finished > 0 ? finished / Math.max(1, nowMs - servedMs) : recordsPerMs;
        activeMs = nowMs;
    }

    /** Returns for how long the member has neither got nor acknowledged a record. */
    public synchronized long idleMs(long nowMs) {
        return nowMs - activeMs;
    }

    /**
     * Returns the most records that the member's fetch may take from a partition: an equal part of the work and of the locks, and
     * no more than it finishes in half of the lock duration. A member that is alone gets at least what it asks for.
     *
     * @param members the members that read the partition
     * @param work the result of {@link ShareLedger#work}
     */
    public synchronized long portion(int asked, int members, long work, DeliveryLimits limits) {
        long inTime = recordsPerMs == 0 ? FIRST_PORTION : recordsIn(limits.lockMs() / 2);
        if (members <= 1) {
            return Math.max(Math.max(asked, inTime), limits.maxOpen() / EXPECTED_MEMBERS);
        }
        long equal = Math.min(
                Math.max(Math.ceilDiv(work, members), recordsIn(LEAST_WORK_MS)),
                Math.max(1, limits.maxOpen() / members));
        return Math.max(0, Math.min(equal, inTime - inResponse));
    }

    private long recordsIn(long ms) {
        return Math.max(1, (long) (recordsPerMs * ms));
    }
}
