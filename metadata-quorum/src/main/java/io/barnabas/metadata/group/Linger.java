package io.barnabas.metadata.group;

/**
 * Decides how long offset commits wait for others, so that they share a proposal. A proposal costs several times as much as
 * a commit in it. Without a wait, busy consumers fall into two halves that take turns: one is being answered while the next
 * proposal leaves with the other.
 *
 * <p>After a proposal, the next one waits until it has as many commits as were just answered or waiting, but at most twice
 * as long as the last one took. So a consumer that has the coordinator to itself and awaits each answer never waits, nor does
 * a commit that finds the coordinator idle.
 *
 * <p>A proposal that has taken a while is overlapped by the next, so that no record waits for two round trips. On a fast network
 * it has ended by then. Times are in nanoseconds.
 */
final class Linger {

    static final long MAX_NS = 5_000_000;

    static final int MAX_IN_FLIGHT = 16;
    static final long MIN_OVERLAP_NS = 2_000_000;

    private static final long OVERLAP_PER_COMMIT_NS = 1_000_000;
    static final long MAX_BUSY_OVERLAP_NS = 20_000_000;

    private int expected;
    private long tookNs;
    private long untilNs;

    /**
     * Notes the end of a proposal.
     *
     * @param commits the number of commits that it had, and of those that arrived meanwhile
     */
    void ended(int commits, long begunNs, long nowNs) {
        expected = commits;
        tookNs = nowNs - begunNs;
        untilNs = nowNs + Math.min(2 * tookNs, MAX_NS);
    }

    /** Returns how much longer this many commits wait; 0 if they are proposed now. */
    long delayNs(int commits, long nowNs) {
        return commits >= expected ? 0 : Math.max(0, untilNs - nowNs);
    }

    /**
     * Returns how much longer any records wait while a proposal is in flight, so that proposals leave evenly in a round trip. Many
     * commits wait longer: a busy coordinator would otherwise spend its processors on small proposals.
     */
    long overlapDelayNs(int commits, long lastSentNs, long nowNs) {
        long busyNs = Math.min(commits * OVERLAP_PER_COMMIT_NS, MAX_BUSY_OVERLAP_NS);
        long apartNs = Math.max(Math.max(MIN_OVERLAP_NS, tookNs / MAX_IN_FLIGHT), busyNs);
        return Math.max(0, apartNs - (nowNs - lastSentNs));
    }
}
