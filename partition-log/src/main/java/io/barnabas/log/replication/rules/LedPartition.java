package io.barnabas.log.replication.rules;

import java.util.Map;
import java.util.Set;

/**
 * A partition as its leader sees it.
 *
 * @param epoch the leader epoch
 * @param generation the generation of members that the leader knows
 * @param changeCanEnd whether enough of the next members have all that was committed
 * @param followers every other replica, by node id
 * @param outdated the nodes whose replicas have missed the removal of a tombstone or marker, and have to begin anew
 */
public record LedPartition(
        int epoch, long generation, boolean changeCanEnd, Map<Integer, Follower> followers, Set<Integer> outdated) {

    /**
     * The state of one other replica.
     *
     * @param isAlive whether its node is heard
     * @param keepsUp whether it has durably what was committed a moment ago
     * @param isNear whether it has durably what was committed up to a second ago
     * @param lacksRoom whether its disk is full while the leader's is not, so that it should not lead
     * @param offset the offset up to which its disk has the log; -1 when that is unknown
     * @param leaderOffset the same for the leader's disk
     */
    public record Follower(
            boolean isAlive, boolean keepsUp, boolean isNear, boolean lacksRoom, long offset, long leaderOffset) {

        /** Creates a follower that keeps up, or is far behind. */
        public Follower(boolean isAlive, boolean keepsUp, boolean lacksRoom, long offset, long leaderOffset) {
            this(isAlive, keepsUp, keepsUp, lacksRoom, offset, leaderOffset);
        }
    }

    public LedPartition {
        followers = Map.copyOf(followers);
    }

    /** Creates a partition without outdated replicas. */
    public LedPartition(int epoch, long generation, boolean changeCanEnd, Map<Integer, Follower> followers) {
        this(epoch, generation, changeCanEnd, followers, Set.of());
    }

    public LedPartition withOutdated(Set<Integer> nodes) {
        return new LedPartition(epoch, generation, changeCanEnd, followers, nodes);
    }

    /** Whether a node's replica is alive and keeps up, so that it could take over without a wait. */
    public boolean keepsUp(int node) {
        Follower follower = followers.get(node);
        return follower != null && follower.isAlive() && follower.keepsUp() && !outdated.contains(node);
    }

    /** Whether a node's replica is alive and near enough to be in the ISR. */
    public boolean isNear(int node) {
        Follower follower = followers.get(node);
        return follower != null && follower.isAlive() && follower.isNear() && !outdated.contains(node);
    }

    /** Returns the offset up to which a node's disk has the log; -1 when that is unknown. */
    public long offsetOf(int node) {
        Follower follower = followers.get(node);
        return follower == null ? -1 : follower.offset();
    }

    /** Whether a node's replica is on a full disk, while the leader's is not. */
    public boolean lacksRoom(int node) {
        Follower follower = followers.get(node);
        return follower != null && follower.lacksRoom();
    }

    /** Whether a node's replica takes this leader's records, however far behind it is. */
    public boolean follows(int node) {
        Follower follower = followers.get(node);
        return follower != null
                && follower.isAlive()
                && follower.offset() >= 0
                && !follower.lacksRoom()
                && !outdated.contains(node);
    }

    /** Whether a node's replica {@link #keepsUp}, and would not have to refuse producers that this leader accepts. */
    public boolean canLead(int node) {
        return keepsUp(node) && !lacksRoom(node);
    }
}
