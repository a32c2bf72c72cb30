package io.barnabas.cli.restore;

import io.barnabas.cli.follow.GroupWrites;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.compare.rules.Comparison;
import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.common.compare.rules.GroupPosition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** The setting of groups' positions on restored topics. A group that has members is left alone. */
final class RestoredGroups {

    private static final int IN_FLIGHT = 64;

    private final TargetCluster target;
    private final Notes notes;

    /** Whether the copy has another name. Groups that run meanwhile read the original, and need no positions on the copy. */
    private final boolean isRenamed;

    private final Deque<Write> pending = new ArrayDeque<>();
    private final Set<String> inUse = new TreeSet<>();

    private record Write(CopiedItem group, Map<TopicPartition, GroupPosition> positions, KafkaFuture<Void> answer) {}

    RestoredGroups(TargetCluster target, RestoreRequest request, Notes notes) {
        this.target = target;
        this.isRenamed = request.newName().isPresent();
        this.notes = notes;
    }

    /** Notes the groups, among some, whose positions a real run could not set now. */
    void requireIdle(Set<String> groups) {
        if (groups.isEmpty()) {
            return;
        }
        List<String> busy = target.ask(admin -> admin.listGroups().all()).stream()
                .filter(group -> groups.contains(group.groupId())
                        && group.groupState()
                                .filter(state -> state != GroupState.EMPTY && state != GroupState.DEAD)
                                .isPresent())
                .map(GroupListing::groupId)
                .toList();
        if (!busy.isEmpty()) {
            String message =
                    "these groups have active members, so their offsets would not be restored: " + Notes.named(busy);
            if (isRenamed) {
                notes.add(message);
            } else {
                notes.failed(message);
            }
        }
    }

    /** Marks the positions that {@link #set} has left out as expected, where the groups do not need them. */
    Comparison explained(Comparison comparison) {
        return comparison.expecting(
                one -> isRenamed
                        && one.item().isGroup()
                        && inUse.contains(one.item().name()),
                "the group has active members, and the restored topic has a different name from the topic"
                        + " that they consume");
    }

    /** Sets the positions; returns the groups that have them. */
    Set<String> set(RestoredPositions positions, List<RestorePlan.Topic> topics) {
        Set<String> restored = new HashSet<>();
        positions.forEachPage(
                topics,
                page -> page.forEach((group, wanted) -> {
                    pending.add(new Write(group, wanted, GroupWrites.send(target.admin(), group, wanted)));
                    if (pending.size() >= IN_FLIGHT) {
                        awaitOldest().ifPresent(restored::add);
                    }
                }));
        while (!pending.isEmpty()) {
            awaitOldest().ifPresent(restored::add);
        }
        if (!inUse.isEmpty()) {
            notes.add("these groups have active members, so their offsets were not restored: "
                    + String.join(", ", inUse));
        }
        return restored;
    }

    private Optional<String> awaitOldest() {
        Write oldest = pending.remove();
        CopiedItem group = oldest.group();
        Iterator<KafkaFuture<Void>> first = List.of(oldest.answer()).iterator();
        try {
            target.ask(admin -> first.hasNext() ? first.next() : GroupWrites.send(admin, group, oldest.positions()));
            return Optional.of(group.name());
        } catch (CommandFailedException e) {
            e.rethrowUnlessRefusal();
            if (GroupWrites.hasMembers(e)) {
                inUse.add(group.name());
            } else {
                notes.failed("the offsets of group " + group.name() + " were not restored: " + e.getMessage());
            }
            return Optional.empty();
        }
    }
}
