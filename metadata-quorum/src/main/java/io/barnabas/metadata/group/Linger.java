package io.barnabas.metadata.group;

import java.util.Arrays;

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
 * it has ended by then. Overlapping hides the time of links and disks, which the fastest recent proposal shows. Any further time is
 * spent in queues, which more proposals would only lengthen. Times are in nanoseconds.
 */
final class Linger {

    static final long MAX_NS = 5_000_000;

    static final int MAX_IN_FLIGHT = 16;
    static final long MIN_OVERLAP_NS = 2_000_000;

    private static final long OVERLAP_PER_COMMIT_NS = 1_000_000;
    static final long MAX_BUSY_OVERLAP_NS = 20_000_000;

    static final int RECENT_PROPOSALS = 16;

    private final long[] recentNs = new long[RECENT_PROPOSALS];
    private int oldest;
    private long fastestNs = Long.MAX_VALUE;
    private int expected;
    private long tookNs;
    private long untilNs;

    Linger() {
        Arrays.fill(recentNs, fastestNs);
    }

    /**
     * Notes the end of a proposal.
     *
     * @param commits the number of commits that it had, and of those that arrived meanwhile
     */
    void ended(int commits, long begunNs, long nowNs) {
        expected = commits;
        tookNs = nowNs - begunNs;
        untilNs = nowNs + Math.min(2 * tookNs, MAX_NS);
        recentNs[oldest] = tookNs;
        oldest = (oldest + 1) % RECENT_PROPOSALS;
        fastestNs = Arrays.stream(recentNs).min().orElseThrow();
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
        long apartNs = Math.max(spacingNs(commits), tookNs / MAX_IN_FLIGHT);
        return Math.max(0, apartNs - (nowNs - lastSentNs));
    }

    /** Returns how many proposals may be in flight while this many commits wait: as many as leave in the fastest round trip. */
    int maxInFlight(int commits) {
        return Math.clamp(Math.ceilDiv(fastestNs, spacingNs(Math.max(commits, expected))), 1, MAX_IN_FLIGHT);
    }

    private static long spacingNs(int commits) {
        return Math.clamp(commits * OVERLAP_PER_COMMIT_NS, MIN_OVERLAP_NS, MAX_BUSY_OVERLAP_NS);
    }
}
