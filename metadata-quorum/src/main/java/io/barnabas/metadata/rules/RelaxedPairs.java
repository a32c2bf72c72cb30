package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.image.ClusterDefaults;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.StoredDefault;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Keeps the topics with two replicas writable on one when an upgrade raises the default {@code min.insync.replicas} to 2. Each
 * gets the ordinary topic setting {@code min.insync.replicas=1}, which is removed when all its partitions have a third replica.
 * Once a user has set or removed that setting, it is the user's.
 */
final class RelaxedPairs {
    private static final StoredDefault SETTING = StoredDefault.MIN_INSYNC_REPLICAS;
    private static final String KEY = SETTING.key();
    private static final String ONE = "1";

    private RelaxedPairs() {}

    /** Relaxes the pairs that have followed the old default. */
    static MetadataImage begin(MetadataImage image) {
        MetadataImage next = image;
        Set<UUID> relaxed = new HashSet<>();
        for (TopicInfo topic : image.topics().values()) {
            if (!topic.configs().containsKey(KEY) && topic.partitions().stream().anyMatch(RelaxedPairs::isPair)) {
                next = next.withTopic(topic.withConfigs(Map.of(KEY, ONE), List.of()));
                relaxed.add(topic.id());
            }
        }
        return next.withDefaults(next.defaults().withRelaxedPairs(relaxed));
    }

    private static boolean isPair(PartitionInfo partition) {
        return partition.wanted().size() == 2 || fewestReplicas(partition) == 2;
    }

    /** A replica that is still being added does not count. */
    private static int fewestReplicas(PartitionInfo partition) {
        return partition
                .reassignment()
                .map(change ->
                        Math.min(change.original().size(), change.target().size()))
                .orElse(partition.replicas().size());
    }

    /** Takes {@link #begin} back if the nodes' settings show that the upgrade has not raised the default. */
    static MetadataImage endIfExplicit(MetadataImage image, long index) {
        ClusterDefaults defaults = image.defaults();
        boolean staysOne =
                defaults.awaited().isEmpty() && ONE.equals(defaults.values().get(SETTING));
        boolean wasHigher = image.nodes().keySet().stream()
                .filter(node -> isExplicit(image, node))
                .flatMap(node -> ClusterDefaults.askedBy(image, node, SETTING).stream())
                .anyMatch(value -> !value.equals(ONE));
        return staysOne || wasHigher ? end(image, defaults.relaxedPairs(), index) : image;
    }

    private static boolean isExplicit(MetadataImage image, int node) {
        ClusterDefaults.NodeFile file = image.defaults().files().get(node);
        return NodeOverrides.ofAll(image).containsKey(KEY)
                || NodeOverrides.of(image, node).containsKey(KEY)
                || file != null && file.explicit().contains(SETTING);
    }

    /** Leaves the setting of a topic to the user who has changed it, even to the same value. */
    static MetadataImage altered(MetadataImage image, TopicInfo topic, MetadataCommand.AlterConfigs alter) {
        return alter.set().containsKey(KEY) ? forget(image, Set.of(topic.id())) : image;
    }

    /** Ends the setting of the topics to which a command has given a third replica, and forgets those that have lost it. */
    @SuppressWarnings("ReferenceEquality") // what a command has not touched is shared
    static MetadataImage afterCommand(MetadataImage before, MetadataImage after, long index) {
        if (before.topics() == after.topics()) {
            return after;
        }
        Set<UUID> gone = new HashSet<>();
        Set<UUID> grown = new HashSet<>();
        for (UUID id : after.defaults().relaxedPairs()) {
            Optional<TopicInfo> topic =
                    after.topic(id).filter(found -> ONE.equals(found.configs().get(KEY)));
            if (topic.isEmpty()) {
                gone.add(id);
            } else if (topic.get().partitions().stream().allMatch(partition -> fewestReplicas(partition) > 2)) {
                grown.add(id);
            }
        }
        return end(forget(after, gone), grown, index);
    }

    private static MetadataImage end(MetadataImage image, Set<UUID> topics, long index) {
        MetadataImage next = image;
        for (UUID id : new TreeSet<>(topics)) {
            TopicInfo topic = next.topic(id).orElseThrow();
            next = ScheduleTopicRules.reconcile(
                    next.withTopic(topic.withConfigs(Map.of(), List.of(KEY))), topic.name(), index);
        }
        return forget(next, topics);
    }

    private static MetadataImage forget(MetadataImage image, Set<UUID> topics) {
        if (topics.isEmpty()) {
            return image;
        }
        Set<UUID> rest = new HashSet<>(image.defaults().relaxedPairs());
        return rest.removeAll(topics) ? image.withDefaults(image.defaults().withRelaxedPairs(rest)) : image;
    }
}
