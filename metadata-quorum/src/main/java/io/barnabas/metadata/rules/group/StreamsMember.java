package io.barnabas.metadata.rules.group;

import io.barnabas.metadata.rules.group.streams.StreamsClient;
import io.barnabas.metadata.rules.group.streams.TaskRole;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A member of a Streams group: one stream thread.
 *
 * @param target the tasks that the member is to have in the end
 */
record StreamsMember(
        String id, StreamsClient client, MemberAssignment<TaskRole> assignment, Map<TaskRole, Set<Integer>> target)
        implements MemberFencing.Member<TaskRole> {

    static StreamsMember of(GroupRecord.StreamsMemberState state) {
        GroupRecord.CurrentTasks tasks = state.current();
        return new StreamsMember(
                state.memberId(),
                state.client(),
                new MemberAssignment<>(
                        tasks.memberEpoch(),
                        tasks.previousMemberEpoch(),
                        MemberAssignment.State.of(tasks.state()),
                        tasks.assigned(),
                        tasks.revoking(),
                        tasks.heldSince()),
                state.target());
    }

    GroupRecord.StreamsMemberState record(String group) {
        return new GroupRecord.StreamsMemberState(
                group,
                id,
                client,
                new GroupRecord.CurrentTasks(
                        assignment.epoch(),
                        assignment.previousEpoch(),
                        assignment.state().label,
                        assignment.assigned(),
                        assignment.revoking(),
                        assignment.heldSince()),
                target);
    }

    StreamsMember with(MemberAssignment<TaskRole> changed) {
        return new StreamsMember(id, client, changed, target);
    }

    /** The member's process; a member that names none has one of its own. */
    String process() {
        return client.processId().orElse(id);
    }

    Map<String, String> tags() {
        return client.tags().orElse(Map.of());
    }

    /**
     * Returns the member one step nearer to its target. A standby task that is to become active stays until it can, and
     * then changes its role in one step: revoked first, it would lose the state that it has in memory.
     */
    StreamsMember reconciled(
            int targetEpoch,
            Collection<StreamsMember> members,
            Optional<Map<TaskRole, Set<Integer>>> owned,
            boolean joins) {
        if (assignment.reachedTarget(targetEpoch)) {
            return this;
        }
        Map<TaskRole, Set<Integer>> wanted =
                PartitionSets.union(target, PartitionSets.common(assignment.assigned(), switched(target, true)));
        MemberAssignment<TaskRole> next = new MemberReconciliation<>(
                        targetEpoch,
                        wanted,
                        PartitionSets.union(wanted, assignment.assigned()).keySet(),
                        (role, partition) -> members.stream().anyMatch(other -> waitsFor(other, role, partition)),
                        // A member that has missed a promotion still runs the task as a standby.
                        new MemberReconciliation.Said<>(
                                owned.map(tasks -> PartitionSets.union(tasks, switched(tasks, false))), joins))
                .step(assignment);
        Map<TaskRole, Set<Integer>> assigned = PartitionSets.without(next.assigned(), switched(next.assigned(), true));
        MemberAssignment<TaskRole> after =
                next.changed(next.epoch(), next.previousEpoch(), next.state(), assigned, next.revoking());
        // The member may have missed that it got the revoked tasks, and then hears that first.
        return owned.isPresent() && assignment.revokesUnnoticed(after, owned.get()) ? this : with(after);
    }

    /** Whether another member keeps this one from a task: it is active once in the group, and open once in a process. */
    private boolean waitsFor(StreamsMember other, TaskRole role, int partition) {
        if (other.id.equals(id)) {
            return false;
        }
        return other.process().equals(process())
                ? other.assignment.holds(role, partition) || other.assignment.holds(role.other(), partition)
                : role.active() && other.assignment.holds(role, partition);
    }

    /** Returns the tasks that the member owns without the standby tasks whose promotion it has not heard of. */
    Map<TaskRole, Set<Integer>> withoutPromoted(Map<TaskRole, Set<Integer>> owned) {
        return PartitionSets.without(owned, switched(assignment.assigned(), true));
    }

    /** Returns the active tasks as standby tasks, or the standby tasks as active ones. */
    private static Map<TaskRole, Set<Integer>> switched(Map<TaskRole, Set<Integer>> tasks, boolean active) {
        Map<TaskRole, Set<Integer>> switched = new HashMap<>();
        tasks.forEach((role, partitions) -> {
            if (role.active() == active) {
                switched.put(role.other(), partitions);
            }
        });
        return switched;
    }
}
