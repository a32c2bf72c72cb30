package io.barnabas.net.feature.copy.link.sync.rules;

import io.barnabas.net.common.compare.rules.GroupPosition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * The changes that give a group on the standby the source's offsets, as far as the records have arrived.
 *
 * @param waiting the partitions whose offsets must change, but whose end on the standby is unknown
 */
public record OffsetPlan(
        Map<TopicPartition, GroupPosition> written, Set<TopicPartition> removed, Set<TopicPartition> waiting) {

    /**
     * A group's offsets on the mirror partitions.
     *
     * @param expiring the partitions whose offsets here are so old that they are committed again, or they would expire
     * @param isOwned whether the link has written the group's offsets here; only then does it remove any
     */
    public record Sides(
            Map<TopicPartition, GroupPosition> source,
            Map<TopicPartition, GroupPosition> here,
            Set<TopicPartition> expiring,
            boolean isOwned) {

        /** Returns the partitions whose offsets the link has brought, and the source no longer has. */
        public Set<TopicPartition> removable() {
            return here.keySet().stream()
                    .filter(id -> isOwned && !source.containsKey(id))
                    .collect(Collectors.toSet());
        }

        /** Returns the partitions whose ends the plan depends on. */
        public Set<TopicPartition> outdated() {
            return source.entrySet().stream()
                    .filter(position -> !position.getValue().equals(here.get(position.getKey()))
                            || expiring.contains(position.getKey()))
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toSet());
        }
    }

    /** @param ends the offsets below which the standby has committed all records */
    public static OffsetPlan of(String groupId, Sides group, Map<TopicPartition, Long> ends) {
        OffsetPlan plan = new OffsetPlan(new HashMap<>(), group.removable(), new HashSet<>());
        Set<TopicPartition> outdated = group.outdated();
        group.source().forEach((id, position) -> {
            if (!outdated.contains(id)) {
                return;
            }
            Long end = ends.get(id);
            if (end == null) {
                plan.waiting.add(id);
                return;
            }
            GroupPosition wanted = position.upTo(end, groupId);
            if (!wanted.equals(group.here().get(id)) || group.expiring().contains(id)) {
                plan.written.put(id, wanted);
            }
        });
        return plan;
    }

    public boolean isEmpty() {
        return written.isEmpty() && removed.isEmpty();
    }
}
