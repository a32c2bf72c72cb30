package io.barnabas.log.replication.rules;

import io.barnabas.log.replication.rules.ReplicaState.Leading;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Decides whether a leader that makes no progress steps down. It does so only if the other replicas could commit without it.
 * Otherwise consumers can still read from it, and a follower may only be catching up.
 */
public final class StallRule {

    /** The election timeouts for which a leader may commit nothing. */
    public static final int STALL_TIMEOUTS = 5;

    /** The election timeouts for which it is no candidate afterwards, since its longer log would win. */
    public static final int YIELD_TIMEOUTS = 5;

    /** The time for a leader that only waits for its turn. */
    private static final int BUSY_TIMEOUTS = 30;

    private StallRule() {}

    /**
     * Returns the election timeouts for which a leader may commit nothing. Without a failed route it may only be slow, and a new
     * leader would have to send the same records again.
     *
     * @param isBusy whether other partitions commit over the same connections
     * @param stalls how often this replica has stepped down of late. Each time doubles the result, so that a batch is committed
     *     in the end however slow the network is
     */
    public static int stallTimeouts(boolean hasFailedRoute, boolean isBusy, int stalls) {
        return hasFailedRoute ? STALL_TIMEOUTS : (isBusy ? BUSY_TIMEOUTS : STALL_TIMEOUTS) << Math.min(stalls, 10);
    }

    /** Whether a failed route concerns a partition. A route to a node without a replica says nothing about its commits. */
    public static boolean hasFailedRoute(Members members, Set<Integer> severedNodes) {
        return !severedNodes.isEmpty()
                && members.all().stream().anyMatch(member -> severedNodes.contains(member.node()));
    }

    /**
     * Whether a new leader waits to become ready for a reason that may last: a route has failed, or a follower lacks records.
     * The high watermark does not show that, since the leader may know that all its records are committed.
     */
    public static boolean awaitsFollowers(ReplicaState state, boolean hasFailedRoute) {
        long end = state.log().endOffset();
        return state.role() instanceof Leading leading
                && !leading.ready()
                && (hasFailedRoute || leading.synced().values().stream().anyMatch(offset -> offset < end));
    }

    /** Returns a number that changes whenever a follower has stored more records. */
    public static long followerProgress(ReplicaState state) {
        return state.role() instanceof Leading leading
                ? leading.synced().values().stream().mapToLong(Long::longValue).sum()
                : 0;
    }

    /** The state of a member's node, as the leader knows it. */
    public enum Peer {
        /** The leader's own node, or another that is heard and can store records. */
        WORKS,
        /** It is heard, but its disk is full or does not respond. */
        CANNOT_STORE,
        /** It is running, but the route to it has failed, so nothing else is known. */
        SEVERED,
        DOWN
    }

    /** Looks up the state of a member's node. */
    @FunctionalInterface
    public interface Peers {
        Peer of(ReplicaId member);
    }

    /**
     * Decides for a replica.
     *
     * @param isStalled whether records, or the leader's readiness, have waited for {@link #stallTimeouts} without any commit
     * @param isFenced whether no clients are sent to the leader. Then no records may wait, so it steps down as soon as it cannot
     *     transfer its leadership
     */
    public static boolean stepsDown(ReplicaState state, boolean isStalled, boolean isFenced, Peers peers) {
        if (!(state.role() instanceof Leading leading) || !(isStalled || isFenced)) {
            return false;
        }
        Predicate<ReplicaId> isReached =
                member -> peers.of(member) == Peer.WORKS || peers.of(member) == Peer.CANNOT_STORE;
        // A replica that has stopped on a node that works does not follow.
        Predicate<ReplicaId> maySucceed = member -> peers.of(member) == Peer.SEVERED
                || (peers.of(member) == Peer.WORKS && leading.synced().containsKey(member));
        return (isStalled || !state.stored().members().isMajority(isReached)) && canCommit(state, maySucceed);
    }

    /** The delays of a replica's disk. */
    public interface Disk {
        boolean isStalled();

        boolean isUnwritable();

        boolean isResponsive();
    }

    /** Whether a replica takes no part in its partition: from when its disk stalls until it is responsive, if {@link #othersTakeOver}. */
    public static boolean isSuspended(ReplicaState state, boolean wasSuspended, Disk disk, IntPredicate works) {
        return (wasSuspended ? !disk.isResponsive() : disk.isStalled())
                && othersTakeOver(state, disk.isUnwritable(), works);
    }

    /**
     * Whether the other members can continue without a replica whose disk has stalled. One of a pair can, as soon as the metadata
     * has made it the only member. A change of members does not matter, because it can be taken back.
     *
     * @param isUnwritable whether the replica stores nothing at all. A slow one stays if {@code min.insync.replicas} needs it
     * @param works whether another node is alive and its disks are responsive
     */
    public static boolean othersTakeOver(ReplicaState state, boolean isUnwritable, IntPredicate works) {
        Set<ReplicaId> voters = state.stored().members().current();
        long others = voters.stream()
                .filter(voter -> voter.node() != state.self().node() && works.test(voter.node()))
                .count();
        return others >= (voters.size() == 2 ? 1 : voters.size() / 2 + 1)
                && (isUnwritable || others >= state.minInsyncReplicas());
    }

    /** Whether some members are a majority, and enough for {@code min.insync.replicas}. */
    public static boolean canCommit(ReplicaState state, Predicate<ReplicaId> counts) {
        Members members = state.stored().members();
        return members.isMajority(counts)
                && members.current().stream().filter(counts).count() >= state.minInsyncReplicas();
    }
}
