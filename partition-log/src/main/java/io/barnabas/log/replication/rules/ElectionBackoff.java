package io.barnabas.log.replication.rules;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.LongUnaryOperator;

/**
 * Decides when a replica without a leader becomes a candidate. The first node in the order of preference does so at once,
 * the others later, so that candidates seldom compete; after a failed election a replica pauses for a random time.
 *
 * <p>A new election discards the votes of the one before. So the pause doubles while elections fail: with a fixed one, replicas
 * whose disks or links are slower than that would never elect a leader.
 */
final class ElectionBackoff {

    private static final long TURN_NS = 100_000_000L;
    private static final long PAUSE_NS = 150_000_000L;

    /** The first elections often fail for another reason: the other follower has not missed the leader yet. */
    private static final int ELECTIONS_AT_FIRST_PAUSE = 2;

    private static final int MOST_DOUBLINGS = 5;

    private static final int NO_NODE = -1;

    private final int node;
    private final LongUnaryOperator randomBelow;
    /** The elections in which this replica was a candidate or voted since it last knew a leader. */
    private int elections;

    private long silentSinceNs;
    private long dueNs;
    private boolean hasVoted;
    /** The node of a candidate that cannot get this replica's vote, since the last call of {@link #isDue}. */
    private int candidateBehind = NO_NODE;

    /** @param randomBelow draws a number from zero to below its argument */
    ElectionBackoff(int node, LongUnaryOperator randomBelow) {
        this.node = node;
        this.randomBelow = randomBelow;
    }

    /** Whether the leader has not announced itself again for too long. To be called while its announcement is awaited. */
    boolean hasTimedOut(long nowNs, long electionTimeoutNs) {
        if (silentSinceNs == 0) {
            silentSinceNs = nowNs;
        }
        boolean timedOut = nowNs - silentSinceNs > electionTimeoutNs;
        if (timedOut) {
            silentSinceNs = 0;
        }
        return timedOut;
    }

    /** Notes a vote for another candidate, which needs the time to win and to announce itself (Raft, 5.2). */
    void voted() {
        hasVoted = true;
        candidateBehind = NO_NODE;
        elections++;
    }

    /** Notes that the replica has become a candidate, after {@link #isDue}. */
    void electionStarted(long nowNs) {
        elections++;
        dueNs = nowNs + randomPause(pauseNs());
    }

    private long pauseNs() {
        return PAUSE_NS << Math.clamp(elections - ELECTIONS_AT_FIRST_PAUSE, 0, MOST_DOUBLINGS);
    }

    private long randomPause(long leastNs) {
        return leastNs + randomBelow.applyAsLong(leastNs);
    }

    /**
     * Ends the pause, since a candidate's log is behind this replica's. The order of preference still applies: all replicas with
     * a longer log hear that candidate at the same moment, and would split the votes each time that it asks.
     */
    void hurry(int candidate) {
        hasVoted = false;
        candidateBehind = candidate;
    }

    /**
     * Whether the replica is to become a candidate now. To be called while there is no leader.
     *
     * @param electionTimeoutNs how long to wait for a candidate that this replica has voted for
     * @param preference the partition's nodes, the preferred leader first
     * @param isElectable whether a node may be elected, as far as is known
     */
    boolean isDue(long nowNs, long electionTimeoutNs, List<Integer> preference, IntPredicate isElectable) {
        if (hasVoted) {
            hasVoted = false;
            dueNs = nowNs + Math.max(electionTimeoutNs, 2 * pauseNs());
        }
        if (dueNs == 0 || candidateBehind != NO_NODE) {
            long before = preference.stream()
                    .takeWhile(other -> other != node)
                    .filter(other -> other != candidateBehind && isElectable.test(other))
                    .count();
            long turnNs = nowNs + before * TURN_NS;
            dueNs = dueNs == 0 ? turnNs : Math.min(dueNs, turnNs);
            candidateBehind = NO_NODE;
        }
        if (nowNs < dueNs) {
            return false;
        }
        dueNs = nowNs + randomPause(PAUSE_NS);
        return true;
    }

    /** Resets all delays, as there is a leader. */
    void reset() {
        elections = 0;
        silentSinceNs = 0;
        dueNs = 0;
        hasVoted = false;
        candidateBehind = NO_NODE;
    }
}
