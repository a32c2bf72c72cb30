package io.barnabas.metadata.rules.image;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * One topic.
 *
 * @param id random, never reused: a recreated topic has another id
 * @param name the topic's name
 * @param partitions indexed by partition number
 * @param configs the overrides set on the topic, as given
 */
public record TopicInfo(UUID id, String name, List<PartitionInfo> partitions, Map<String, String> configs) {

    public TopicInfo {
        partitions = PartitionList.copyOf(partitions);
    }

    /** The partition of that number. */
    public Optional<PartitionInfo> partition(int number) {
        return number >= 0 && number < partitions.size() ? Optional.of(partitions.get(number)) : Optional.empty();
    }

    /** Returns this topic with some overrides removed, and then some set. */
    public TopicInfo withConfigs(Map<String, String> set, List<String> unset) {
        Map<String, String> next = new HashMap<>(configs);
        unset.forEach(next::remove);
        next.putAll(set);
        return new TopicInfo(id, name, partitions, Map.copyOf(next));
    }

    public TopicInfo withPartition(PartitionInfo changed) {
        return new TopicInfo(id, name, PartitionList.copyOf(partitions).with(changed), configs);
    }
}
