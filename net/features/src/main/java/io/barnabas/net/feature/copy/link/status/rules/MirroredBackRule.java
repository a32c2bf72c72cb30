package io.barnabas.net.feature.copy.link.status.rules;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.MirrorTopic;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.RemovedRecords;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.message.link.LinkProblem;
import io.barnabas.net.admin.message.link.LinkStatus;
import io.barnabas.net.common.config.LostTopic;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Decides whether a link has mirrored back the records that its reversal has removed. */
public final class MirroredBackRule {

    private MirroredBackRule() {}

    /** Returns the ids of the topics whose removed offsets are all back. The source must also call them intact, and the leaders of their {@link #savedPartitions} must answer. */
    public static List<UUID> topics(MetadataImage image, Link link, LinkStatus status) {
        Set<String> diverged = status.problems().stream()
                .filter(problem -> problem.kind() == LinkProblem.Kind.DIVERGED)
                .flatMap(problem -> problem.partitions().stream())
                .collect(Collectors.toSet());
        List<UUID> ids = new ArrayList<>();
        for (LinkStatus.Topic reported : status.topics()) {
            TopicInfo topic = image.topics().get(reported.name());
            MirrorTopic mirror = topic == null ? null : link.mirrors().get(topic.id());
            if (topic != null
                    && mirror != null
                    && mirror.removed().isPresent()
                    && keepsSavedRecords(image, topic.name())
                    && topic.partitions().stream().allMatch(partition -> isReplicated(image, partition))
                    && reported.partitions().stream()
                            .allMatch(partition -> hasForkOffset(partition, mirror)
                                    && hasSharedTail(partition, mirror)
                                    && !diverged.contains(reported.name() + ":" + partition.partition()))) {
                ids.add(topic.id());
            }
        }
        return ids;
    }

    /** Records that the source never had do not come back. If their lost topic is damaged, the set-aside files are the last copy. */
    private static boolean keepsSavedRecords(MetadataImage image, String topic) {
        return LostTopic.find(image, topic).stream()
                .flatMap(lost -> lost.partitions().stream())
                .allMatch(partition -> partition.recovery().isEmpty() && isReplicated(image, partition));
    }

    /** Returns the partitions of a topic's lost topic. */
    public static List<TopicPartition> savedPartitions(MetadataImage image, String topic) {
        return LostTopic.find(image, topic).stream()
                .flatMap(lost -> lost.partitions().stream()
                        .map(partition -> new TopicPartition(lost.name(), partition.partition())))
                .toList();
    }

    /** The high watermark also advances when the ISR has shrunk to the leader. */
    private static boolean isReplicated(MetadataImage image, PartitionInfo partition) {
        return 2 * image.inSync(partition, partition.leader()).size()
                > partition.wanted().size();
    }

    private static boolean hasForkOffset(LinkStatus.Partition partition, MirrorTopic mirror) {
        Long end = partition.end();
        return end != null && end >= mirror.forkOffset(partition.partition()).orElse(0);
    }

    /**
     * Whether a partition has all removed offsets that the source had too. They can lie beyond the fork offset, which may be unknown or
     * too low, and their records are not saved to the lost topic.
     */
    public static boolean hasSharedTail(LinkStatus.Partition partition, MirrorTopic mirror) {
        long removedTo = mirror.removed()
                .map(removed -> removed.endOffset(partition.partition()))
                .orElse(0L);
        Long end = partition.end();
        Long sourceEnd = partition.sourceEnd();
        // The lag is known once the partition has had all records that the source had at some moment.
        return end != null && sourceEnd != null && (end >= Math.min(removedTo, sourceEnd) || partition.lagMs() != null);
    }

    /** Returns sentences that say where the removed records of a link are; none if all are mirrored back. */
    public static List<String> notes(MetadataImage image, Link link) {
        List<String> names = new ArrayList<>();
        List<String> inBucket = new ArrayList<>();
        for (TopicInfo topic : image.topics().values()) {
            link.mirror(topic.id()).flatMap(MirrorTopic::removed).ifPresent(removed -> {
                names.add(topic.name());
                removed.ids().stream()
                        .filter(id -> RemovedRecords.isReplacedBy(id, topic.id())
                                && TopicConfigs.REMOTE_STORAGE_ENABLE.in(topic.configs()))
                        .forEach(id -> inBucket.add(topic.name() + "/" + id));
            });
        }
        List<String> notes = new ArrayList<>();
        if (!names.isEmpty()) {
            notes.add("The reversal of this link removed records of " + Words.some(names)
                    + " that may not have been mirrored back."
                    + " They are set aside on this cluster; see 'barnabas set-aside list'.");
        }
        if (!inBucket.isEmpty()) {
            notes.add("The uploaded records are still in remote storage; run 'barnabas restore URL --topic TOPIC/ID"
                    + " --as NEW' for " + Words.some(inBucket) + ".");
        }
        return notes;
    }
}
