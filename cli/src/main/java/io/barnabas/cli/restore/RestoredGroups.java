package io.barnabas.cli.restore;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.compare.rules.Comparison;
import io.barnabas.net.feature.backup.rules.BackupEntry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.UnknownMemberIdException;

/** The setting of groups' positions on restored topics. A group that has members is left alone. */
final class RestoredGroups {

    private static final int IN_FLIGHT = 64;

    private final Target target;
    private final Notes notes;

    /** Whether the copy has another name. Groups that run meanwhile read the original, and need no positions on the copy. */
    private final boolean isRenamed;

    private final Deque<Map.Entry<BackupEntry.Group, KafkaFuture<Void>>> pending = new ArrayDeque<>();
    private final Set<String> inUse = new TreeSet<>();

    RestoredGroups(Target target, Request request, Notes notes) {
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
    Set<String> set(RestoredPositions positions, List<Plan.Topic> topics) {
        Set<String> restored = new HashSet<>();
        positions.forEachPage(
                topics,
                page -> page.forEach(group -> {
                    pending.add(Map.entry(group, request(group)));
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

    private KafkaFuture<Void> request(BackupEntry.Group group) {
        Map<TopicPartition, Long> starts = new HashMap<>();
        Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
        for (BackupEntry.Position position : group.positions()) {
            TopicPartition partition = new TopicPartition(position.topic(), position.partition());
            starts.put(partition, position.offset());
            committed.put(partition, new OffsetAndMetadata(position.offset(), position.metadata()));
        }
        return group.share()
                ? target.admin().alterShareGroupOffsets(group.id(), starts).all()
                : target.admin()
                        .alterConsumerGroupOffsets(group.id(), committed)
                        .all();
    }

    private Optional<String> awaitOldest() {
        Map.Entry<BackupEntry.Group, KafkaFuture<Void>> oldest = pending.remove();
        BackupEntry.Group group = oldest.getKey();
        Iterator<KafkaFuture<Void>> first = List.of(oldest.getValue()).iterator();
        try {
            target.ask(_ -> first.hasNext() ? first.next() : request(group));
            return Optional.of(group.id());
        } catch (CommandFailedException e) {
            Retries.rethrowUnlessRefusal(e);
            if (e.isCausedBy(UnknownMemberIdException.class) || e.isCausedBy(GroupNotEmptyException.class)) {
                inUse.add(group.id());
            } else {
                notes.failed("the offsets of group " + group.id() + " were not restored: " + e.getMessage());
            }
            return Optional.empty();
        }
    }
}
