package io.barnabas.metadata.rules.group;

import io.barnabas.metadata.rules.group.MemberAssignment.State;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * Takes a member one step towards its target (KIP-848, "Member Assignment Reconciliation"): the member first gives up
 * partitions that are not in the target, and gets a new one once its former owner has given it up.
 *
 * @param targetEpoch the epoch of the target
 * @param target the partitions that the member is to have in the end
 * @param subscribed the topics that the member subscribes to; a target may still name others
 * @param heldByOther whether another member may be using a partition
 * @param said the partitions that the member says it uses
 */
record MemberReconciliation<K>(
        int targetEpoch,
        Map<K, Set<Integer>> target,
        Set<K> subscribed,
        BiPredicate<K, Integer> heldByOther,
        Said<K> said) {

    /**
     * The partitions that a member says it uses.
     *
     * @param owned the partitions; empty when the member does not name them, so that none counts as given up
     * @param joins whether the member begins anew, and uses no other partitions before it is answered. Any other member
     *     may meanwhile take partitions that it was told of before: the Java client confirms that it has none of a
     *     topic whose id it cannot resolve yet, and takes its share as soon as it can
     */
    record Said<K>(Optional<Map<K, Set<Integer>>> owned, boolean joins) {}

    /** Returns the member after the step, unchanged when it has to wait. */
    MemberAssignment<K> step(MemberAssignment<K> member) {
        boolean waits = member.state() == State.UNREVOKED && uses(member.revoking());
        if (waits) {
            return unsubscribed(member);
        }
        if (member.reachedTarget(targetEpoch)) {
            return unsubscribed(member);
        }
        return towardsTarget(member);
    }

    /** Takes partitions of topics that the member no longer subscribes to away at once, not only with the next target. */
    private MemberAssignment<K> unsubscribed(MemberAssignment<K> member) {
        Map<K, Set<Integer>> kept = PartitionSets.ofTopics(member.assigned(), subscribed);
        if (kept.equals(member.assigned())) {
            return member;
        }
        Map<K, Set<Integer>> revoking =
                PartitionSets.union(member.revoking(), PartitionSets.without(member.assigned(), kept));
        return mayUse(revoking)
                ? member.moved(member.epoch(), State.UNREVOKED, kept, revoking)
                : member.moved(member.epoch(), member.state(), kept, Map.of());
    }

    private MemberAssignment<K> towardsTarget(MemberAssignment<K> member) {
        Map<K, Set<Integer>> wanted = PartitionSets.ofTopics(target, subscribed);
        Map<K, Set<Integer>> kept = PartitionSets.common(member.assigned(), wanted);
        Map<K, Set<Integer>> revoking = PartitionSets.without(member.assigned(), kept);
        if (mayUse(revoking)) {
            return member.moved(member.epoch(), State.UNREVOKED, kept, revoking);
        }
        Map<K, Set<Integer>> missing = PartitionSets.without(wanted, kept);
        Map<K, Set<Integer>> free = free(missing);
        State next = free.equals(missing) ? State.STABLE : State.UNRELEASED;
        return member.moved(targetEpoch, next, PartitionSets.union(kept, free), Map.of());
    }

    private Map<K, Set<Integer>> free(Map<K, Set<Integer>> partitions) {
        Map<K, Set<Integer>> held = new HashMap<>();
        partitions.forEach((topic, numbers) -> numbers.forEach(number -> {
            if (heldByOther.test(topic, number)) {
                held.computeIfAbsent(topic, any -> new TreeSet<>()).add(number);
            }
        }));
        return PartitionSets.without(partitions, held);
    }

    /** Whether the member may be using one of the partitions, which it has not been told to give up yet. */
    private boolean mayUse(Map<K, Set<Integer>> partitions) {
        return said.joins() ? uses(partitions) : !partitions.isEmpty();
    }

    /** Whether the member may still be using one of the partitions, which it was told to give up. */
    private boolean uses(Map<K, Set<Integer>> partitions) {
        return !partitions.isEmpty()
                && (said.owned().isEmpty()
                        || !PartitionSets.common(partitions, said.owned().get()).isEmpty());
    }
}
