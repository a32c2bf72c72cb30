package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Removes committed records from the end of partitions, for the reversal of a link. A topic is first {@linkplain #seal sealed};
 * its leaders then say where their logs end, and in which generation of members. A truncation names that generation, and has no
 * effect in another one. So it removes no record that the leader's answer did not cover, and a repeated one removes nothing.
 */
public final class TruncationRules {

    private TruncationRules() {}

    /**
     * Begins a new generation of members in all partitions of a topic that the same command closes to clients. Once a majority
     * has stored that generation, a replica that does not know of the closing can neither be elected nor commit.
     */
    public static MetadataImage seal(MetadataImage image, UUID topicId, long index) {
        TopicInfo topic = image.topic(topicId).orElseThrow();
        List<PartitionInfo> sealed = topic.partitions().stream()
                .map(partition -> partition.withMembers(partition.members().inGeneration(index)))
                .toList();
        return image.withTopic(new TopicInfo(topic.id(), topic.name(), sealed, topic.configs()));
    }

    /**
     * Whether a topic must be {@linkplain #replace replaced} instead of truncated. Its directory in the bucket is named after its
     * id, and must never have the records of two histories.
     */
    public static boolean needsNewId(TopicInfo topic) {
        return TieredLogRules.mayBeUploaded(topic);
    }

    /** Truncates partitions of sealed topics, and leaves out those whose generation has changed. */
    static Outcome truncate(MetadataImage image, List<PartitionTruncation> truncations, long index) {
        MetadataImage next = image;
        for (PartitionTruncation wanted : truncations) {
            Optional<PartitionInfo> partition = next.partition(wanted.topicId(), wanted.partition());
            if (partition.isEmpty()) {
                return new Outcome.Refused(
                        Refusal.UNKNOWN_TOPIC,
                        "no topic " + wanted.topicId() + " has a partition " + wanted.partition());
            }
            TopicInfo topic = next.topic(wanted.topicId()).orElseThrow();
            if (needsNewId(topic)) {
                return invalid("topic '" + topic.name() + "' is uploaded to the bucket, and cannot be truncated");
            }
            if (wanted.offset() < 0) {
                return invalid("a partition cannot be truncated to offset " + wanted.offset());
            }
            if (partition.get().members().generation() == wanted.generation()) {
                next = next.withPartition(topic.id(), partition.get().truncatedTo(wanted.offset(), index));
            }
        }
        return new Outcome.Changed(next, new CommandReply.Done());
    }

    /**
     * Replaces a sealed topic by an empty one with the same name, settings and nodes.
     *
     * @param generations for each partition, the generation in which its leader has named the end of its log
     */
    static Outcome replace(MetadataImage image, UUID topicId, UUID newTopicId, List<Long> generations, long index) {
        Optional<TopicInfo> found = image.topic(topicId);
        if (found.isEmpty()) {
            return new Outcome.Refused(Refusal.UNKNOWN_TOPIC, "no topic has the id " + topicId);
        }
        TopicInfo topic = found.get();
        if (image.topic(newTopicId).isPresent()) {
            return new Outcome.Refused(Refusal.TOPIC_ALREADY_EXISTS, "a topic has the id " + newTopicId + " already");
        }
        List<Long> present = topic.partitions().stream()
                .map(PartitionInfo::members)
                .map(PartitionMembers::generation)
                .toList();
        if (!present.equals(generations)) {
            return invalid("the replicas of topic '" + topic.name() + "' have changed meanwhile");
        }
        List<List<Integer>> replicas =
                topic.partitions().stream().map(PartitionInfo::wanted).toList();
        TopicInfo empty = new TopicInfo(
                newTopicId, topic.name(), MetadataRules.partitions(image, 0, replicas, index), topic.configs());
        return new Outcome.Changed(image.withoutTopic(topic).withTopic(empty), new CommandReply.Done());
    }

    private static Outcome invalid(String message) {
        return new Outcome.Refused(Refusal.INVALID_REQUEST, message);
    }
}
