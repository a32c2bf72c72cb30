package io.barnabas.cli.follow;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.compare.ClusterReader;
import io.barnabas.net.common.compare.rules.Item;
import io.barnabas.net.common.text.Controls;
import io.barnabas.net.feature.copy.mirror.SourceGroups;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.UnknownMemberIdException;

/**
 * Copies the positions of the other cluster's consumer groups and share groups on the followed topics. Offsets of records are the
 * same in both clusters, so they hold here as they are.
 */
final class CopiedGroups {

    private final ClusterReader source;
    private final ClusterReader here;
    private final PrintWriter out;
    private final Map<Item, Map<TopicPartition, OffsetAndMetadata>> copied = new HashMap<>();
    private final Set<Item> inUse = new HashSet<>();
    private final Set<String> reported = new HashSet<>();

    CopiedGroups(ClusterReader source, ClusterReader here, PrintWriter out) {
        this.source = source;
        this.here = here;
        this.out = out;
    }

    /** Returns those positions of the other cluster's groups that a test selects by partition and offset. */
    Map<Item, Map<TopicPartition, OffsetAndMetadata>> read(BiPredicate<TopicPartition, Long> wanted) {
        List<Item> groups = SourceGroups.withPositions(
                source.cluster().get(source.admin().listGroups().all()));
        Map<Item, Map<TopicPartition, OffsetAndMetadata>> all = new HashMap<>();
        source.committed(groups)
                .forEach((group, positions) -> positions.forEach((id, position) -> {
                    if (wanted.test(id, position.offset())) {
                        // Leader epochs of the other cluster mean nothing here.
                        all.computeIfAbsent(group, _ -> new HashMap<>())
                                .put(id, new OffsetAndMetadata(position.offset(), position.metadata()));
                    }
                }));
        return all;
    }

    /** Sets the positions that have changed. A group that this cluster refuses is reported, and does not stop the others. */
    void copy(Map<Item, Map<TopicPartition, OffsetAndMetadata>> groups) {
        groups.forEach((group, positions) -> {
            try {
                if (!positions.equals(copied.get(group))) {
                    set(group, positions);
                }
            } catch (CommandFailedException e) {
                if (e.isCausedBy(UnknownMemberIdException.class) || e.isCausedBy(GroupNotEmptyException.class)) {
                    inUse.add(group);
                } else if (e.isTransient() || Thread.currentThread().isInterrupted()) {
                    throw e;
                } else if (reported.add(group + ": " + e.getMessage())) {
                    out.println(Controls.shown("the offsets of " + group + " were not copied: " + e.getMessage()));
                    out.flush();
                }
            }
        });
    }

    private void set(Item group, Map<TopicPartition, OffsetAndMetadata> positions) {
        Map<TopicPartition, OffsetAndMetadata> own =
                here.committed(List.of(group)).getOrDefault(group, Map.of());
        Map<TopicPartition, OffsetAndMetadata> before = copied.getOrDefault(group, Map.of());
        Map<TopicPartition, OffsetAndMetadata> changes = new HashMap<>(positions);
        // A group that has moved to this cluster already is further here than it was there.
        changes.entrySet().removeIf(change -> {
            OffsetAndMetadata now = own.get(change.getKey());
            OffsetAndMetadata last = before.get(change.getKey());
            return now != null
                    && now.offset() > change.getValue().offset()
                    && (last == null || last.offset() != now.offset());
        });
        if (!changes.isEmpty()) {
            here.cluster().get(alter(group, changes));
        }
        copied.put(group, positions);
        inUse.remove(group);
    }

    private KafkaFuture<Void> alter(Item group, Map<TopicPartition, OffsetAndMetadata> positions) {
        if (group.kind() == Item.Kind.GROUP) {
            return here.admin()
                    .alterConsumerGroupOffsets(group.name(), positions)
                    .all();
        }
        Map<TopicPartition, Long> starts = positions.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, position -> position.getValue().offset()));
        return here.admin().alterShareGroupOffsets(group.name(), starts).all();
    }

    /** Forgets which positions were set, because they went with a copy that was deleted. */
    void forget(String topic) {
        copied.values()
                .removeIf(positions ->
                        positions.keySet().stream().anyMatch(id -> id.topic().equals(topic)));
    }

    /** Whether a group has members here, which commit their own positions. */
    boolean isInUse(Item group) {
        return inUse.contains(group);
    }
}
