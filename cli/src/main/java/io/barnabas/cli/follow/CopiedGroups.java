package io.barnabas.cli.follow;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.compare.ClusterReader;
import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.common.compare.rules.GroupPosition;
import io.barnabas.net.common.text.Controls;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import org.apache.kafka.common.TopicPartition;

/**
 * Copies the positions of the other cluster's consumer groups and share groups on the followed topics. Offsets of records are the
 * same in both clusters, so they hold here as they are.
 */
final class CopiedGroups {

    private final ClusterReader source;
    private final ClusterReader here;
    private final PrintWriter out;
    private final Map<CopiedItem, Map<TopicPartition, GroupPosition>> copied = new HashMap<>();
    private final Set<CopiedItem> inUse = new HashSet<>();
    private final Set<String> reported = new HashSet<>();

    CopiedGroups(ClusterReader source, ClusterReader here, PrintWriter out) {
        this.source = source;
        this.here = here;
        this.out = out;
    }

    /** Returns those positions of the other cluster's groups that a test selects by partition and offset. */
    Map<CopiedItem, Map<TopicPartition, GroupPosition>> read(BiPredicate<TopicPartition, Long> wanted) {
        Map<CopiedItem, Map<TopicPartition, GroupPosition>> all = new HashMap<>();
        source.committed(source.groups())
                .forEach((group, positions) -> positions.forEach((id, position) -> {
                    if (wanted.test(id, position.offset())) {
                        all.computeIfAbsent(group, _ -> new HashMap<>()).put(id, position);
                    }
                }));
        return all;
    }

    /** Sets the positions that have changed. A group that this cluster refuses is reported, and does not stop the others. */
    void copy(Map<CopiedItem, Map<TopicPartition, GroupPosition>> groups) {
        groups.forEach((group, positions) -> {
            try {
                if (!positions.equals(copied.get(group))) {
                    set(group, positions);
                }
            } catch (CommandFailedException e) {
                if (GroupWrites.hasMembers(e)) {
                    inUse.add(group);
                    return;
                }
                e.rethrowUnlessRefusal();
                if (reported.add(group + ": " + e.getMessage())) {
                    out.println(Controls.shown("the offsets of " + group + " were not copied: " + e.getMessage()));
                    out.flush();
                }
            }
        });
    }

    private void set(CopiedItem group, Map<TopicPartition, GroupPosition> positions) {
        Map<TopicPartition, GroupPosition> own = here.committed(List.of(group)).getOrDefault(group, Map.of());
        Map<TopicPartition, GroupPosition> before = copied.getOrDefault(group, Map.of());
        Map<TopicPartition, GroupPosition> changes = new HashMap<>(positions);
        changes.entrySet()
                .removeIf(
                        change -> !change.getValue().mayReplace(own.get(change.getKey()), before.get(change.getKey())));
        if (!changes.isEmpty()) {
            here.cluster().get(GroupWrites.send(here.admin(), group, changes));
        }
        copied.put(group, positions);
        inUse.remove(group);
    }

    /** Forgets which positions were set, because they went with a copy that was deleted. */
    void forget(String topic) {
        copied.values()
                .removeIf(positions ->
                        positions.keySet().stream().anyMatch(id -> id.topic().equals(topic)));
    }

    /** Whether a group has members here, which commit their own positions. */
    boolean isInUse(CopiedItem group) {
        return inUse.contains(group);
    }
}
