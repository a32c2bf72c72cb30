package io.barnabas.metadata.rules.group;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The current assignment of a member whose coordinator assigns: partitions in a consumer group, tasks in a Streams group.
 *
 * @param <K> what the partitions belong to: a topic, or a subtopology in a role
 * @param epoch the epoch of the target assignment that the member has caught up with; 0 before it has any, or
 *     {@link #LEFT_FOR_NOW}
 * @param previousEpoch the epoch before; an answer with the newer one may not have reached the member
 * @param state how far the member is on the way to its target
 * @param assigned the partitions that the member may use
 * @param revoking the partitions that the member was told to give up and may still be using
 * @param heldSince the member's epoch since which it has each partition that it may be using, as far as this
 *     coordinator knows
 */
record MemberAssignment<K>(
        int epoch,
        int previousEpoch,
        State state,
        Map<K, Set<Integer>> assigned,
        Map<K, Set<Integer>> revoking,
        Map<K, Map<Integer, Integer>> heldSince) {

    /** The epoch of a static member that has said it will be back (KIP-848). */
    static final int LEFT_FOR_NOW = -2;

    /**
     * The progress of a member towards its target (KIP-848).
     *
     * <pre>
     *              target has changed,              all given up,
     *              something to give up             all free
     *   STABLE ----------------------> UNREVOKED ------------------> STABLE
     *      |                              | all given up,              ^
     *      | target has changed,          v not all free yet           | the rest is free
     *      +------------------------> UNRELEASED ----------------------+
     * </pre>
     */
    enum State {
        /** The member has all that its epoch's target gives it. */
        STABLE("Stable"),
        /** The member must give up partitions before it gets new ones. */
        UNREVOKED("UnrevokedPartitions"),
        /** The member waits for others to give up partitions of its target. */
        UNRELEASED("UnreleasedPartitions");

        final String label;

        State(String label) {
            this.label = label;
        }

        static State of(String label) {
            for (State state : values()) {
                if (state.label.equals(label)) {
                    return state;
                }
            }
            throw new IllegalArgumentException("'" + label + "' is not a valid state of a consumer group member");
        }
    }

    static <K> MemberAssignment<K> none() {
        return new MemberAssignment<>(0, 0, State.STABLE, Map.of(), Map.of(), Map.of());
    }

    /**
     * Returns the assignment that follows this one. New partitions count from the previous epoch, if there is one: the
     * member may have received them while it was still at that epoch.
     */
    MemberAssignment<K> changed(
            int newEpoch,
            int previous,
            State newState,
            Map<K, Set<Integer>> nowAssigned,
            Map<K, Set<Integer>> nowRevoking) {
        int from = previous > 0 ? previous : newEpoch;
        Map<K, Map<Integer, Integer>> since = new HashMap<>();
        PartitionSets.union(nowAssigned, nowRevoking).forEach((topic, partitions) -> {
            Map<Integer, Integer> before = heldSince.getOrDefault(topic, Map.of());
            Map<Integer, Integer> now = HashMap.newHashMap(partitions.size());
            partitions.forEach(partition -> now.put(partition, before.getOrDefault(partition, from)));
            since.put(topic, now);
        });
        return new MemberAssignment<>(newEpoch, previous, newState, nowAssigned, nowRevoking, since);
    }

    /**
     * Returns the assignment at another epoch and in another state. Its current epoch becomes the previous one even when
     * both are the same: a late request with an older epoch must not pass for the answer to what the member is told now.
     */
    MemberAssignment<K> moved(
            int newEpoch, State newState, Map<K, Set<Integer>> nowAssigned, Map<K, Set<Integer>> nowRevoking) {
        return changed(newEpoch, epoch, newState, nowAssigned, nowRevoking);
    }

    /** Returns the assignment of a member that has stopped and will be back: it uses nothing, and its own stays reserved. */
    MemberAssignment<K> leftForNow() {
        return moved(LEFT_FOR_NOW, State.STABLE, assigned, Map.of());
    }

    /** Returns the assignment of a static member's successor, which has yet to be told of it. */
    MemberAssignment<K> inherited() {
        return new MemberAssignment<>(0, 0, State.STABLE, assigned, Map.of(), Map.of());
    }

    /** Whether the member has all that the target of that epoch gives it. */
    boolean reachedTarget(int assignmentEpoch) {
        return state == State.STABLE && epoch == assignmentEpoch;
    }

    /**
     * Whether the next assignment revokes only partitions that the member does not own. If it has missed the answer that gave
     * them, it sees no change, and clients confirm only changes: the revocation would wait for the rebalance timeout.
     */
    boolean revokesUnnoticed(MemberAssignment<K> next, Map<K, Set<Integer>> owned) {
        return !next.revoking.isEmpty() && !next.revoking.equals(revoking) && owned.equals(next.assigned);
    }

    /** Whether the member may be using the partition. */
    boolean holds(K topic, int partition) {
        return PartitionSets.contains(assigned, topic, partition) || PartitionSets.contains(revoking, topic, partition);
    }

    /** Whether the member may be using the partition, and had it at an earlier epoch already. */
    boolean heldAt(int earlier, K topic, int partition) {
        Integer since = heldSince.getOrDefault(topic, Map.of()).get(partition);
        return since != null && since <= earlier;
    }
}
