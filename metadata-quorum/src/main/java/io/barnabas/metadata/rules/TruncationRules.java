package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.image.DeletedTopics;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.MirrorGap;
import io.barnabas.metadata.rules.image.MirrorTopic;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.metadata.rules.image.RemovedRecords;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Removes committed records from the end of partitions, for the reversal of a link. A topic is first sealed;
 * its leaders then say where their logs end, and in which generation of members. A truncation names that generation, and has no
 * effect in another one. So it removes no record that the leader's answer did not cover, and a repeated one removes nothing.
 */
public final class TruncationRules {

    private TruncationRules() {}

    /**
     * Begins a new generation of members in all partitions of a topic that the same command closes to clients. Once a majority
     * has stored that generation, a replica that does not know of the closing can neither be elected nor commit.
     */
    static MetadataImage seal(MetadataImage image, UUID topicId, long index) {
        TopicInfo topic = image.topic(topicId).orElseThrow();
        List<PartitionInfo> sealed = topic.partitions().stream()
                .map(partition -> partition.withMembers(partition.members().inGeneration(index)))
                .toList();
        return image.withTopic(new TopicInfo(topic.id(), topic.name(), sealed, topic.configs()));
    }

    /**
     * Whether a topic must be replaced instead of truncated. Its directory in the bucket is named after its
     * id, and must never have the records of two histories.
     */
    public static boolean needsNewId(TopicInfo topic) {
        return TieredLogRules.mayBeUploaded(topic);
    }

    static Outcome truncate(MetadataImage image, Link link, LinkCommand.TruncatePartitions command, long index) {
        MetadataImage next = image;
        Link changed = link;
        for (PartitionTruncation wanted : command.partitions()) {
            Optional<Outcome> refusal = refusal(link, wanted.topicId());
            if (refusal.isPresent()) {
                return refusal.get();
            }
            TopicInfo topic = next.topic(wanted.topicId()).orElseThrow();
            Optional<PartitionInfo> partition = topic.partition(wanted.partition());
            if (needsNewId(topic)) {
                return LinkRules.invalid(
                        "topic '" + topic.name() + "' is uploaded to remote storage, and cannot be truncated");
            }
            if (partition.isEmpty() || wanted.offset() < 0) {
                return LinkRules.invalid("topic '" + topic.name() + "' has no partition " + wanted.partition()
                        + " with an offset " + wanted.offset());
            }
            if (partition.get().members().generation() == wanted.generation()) {
                next = next.withPartition(topic.id(), partition.get().truncatedTo(wanted.offset(), index));
                MirrorTopic mirror = withRemoved(
                        link.mirror(topic.id()).orElseThrow(),
                        RemovedRecords.truncationId(topic.id(), index),
                        command.endOffsets().getOrDefault(topic.id(), List.of()));
                changed = changed.withMirror(topic.id(), mirror);
            }
        }
        return LinkRules.done(next.withLink(changed));
    }

    static Outcome replace(MetadataImage image, Link link, LinkCommand.ReplaceMirrorTopic command, long index) {
        Optional<Outcome> refusal = refusal(link, command.topicId());
        if (refusal.isPresent()) {
            return refusal.get();
        }
        UUID newId = command.newTopicId();
        if (image.topic(newId).isPresent()) {
            return new Outcome.Refused(
                    Refusal.TOPIC_ALREADY_EXISTS, "a topic with the id " + newId + " already exists");
        }
        TopicInfo topic = image.topic(command.topicId()).orElseThrow();
        List<Long> generations = topic.partitions().stream()
                .map(PartitionInfo::members)
                .map(PartitionMembers::generation)
                .toList();
        if (!generations.equals(command.generations())) {
            return LinkRules.invalid(
                    "the replicas of topic '" + topic.name() + "' were changed concurrently; try again");
        }
        List<List<Integer>> replicas =
                topic.partitions().stream().map(PartitionInfo::wanted).toList();
        TopicInfo empty = new TopicInfo(
                newId, topic.name(), MetadataRules.partitions(image, 0, replicas, index), topic.configs());
        MirrorTopic old = link.mirror(topic.id()).orElseThrow();
        MirrorTopic mirror = withRemoved(
                old.withIndex(index).withoutGaps(gap -> gap.cause() != MirrorGap.Cause.UNSAVED),
                topic.id(),
                command.endOffsets());
        return LinkRules.done(image.withoutTopic(topic)
                .withTopic(empty)
                .withLink(link.withoutMirror(topic.id()).withMirror(newId, mirror)));
    }

    private static MirrorTopic withRemoved(MirrorTopic mirror, UUID id, List<Long> endOffsets) {
        if (endOffsets.isEmpty()) {
            return mirror;
        }
        RemovedRecords earlier = mirror.removed().orElseGet(() -> new RemovedRecords(List.of(), endOffsets));
        return mirror.withRemoved(Optional.of(earlier.with(id)));
    }

    /** After a failover, end offsets prove nothing, because clients write to the topics. */
    static Outcome confirm(MetadataImage image, Link link, List<UUID> topicIds) {
        if (!LinkRules.isActiveOrPaused(link)) {
            return LinkRules.wrongState(link, "marked as mirrored back");
        }
        DeletedTopics erasable = image.deletedTopics();
        Link changed = link;
        for (UUID topicId : topicIds) {
            MirrorTopic mirror = changed.mirrors().get(topicId);
            if (mirror != null && mirror.removed().isPresent()) {
                for (UUID id : mirror.removed().get().ids()) {
                    erasable = erasable.with(id);
                }
                changed = changed.withMirror(topicId, mirror.withRemoved(Optional.empty()));
            }
        }
        return LinkRules.done(image.withDeletedTopics(erasable).withLink(changed));
    }

    /** Only the topics of a reversing link are sealed. */
    private static Optional<Outcome> refusal(Link link, UUID topicId) {
        if (link.state() != Link.State.REVERSING) {
            return Optional.of(LinkRules.wrongState(link, "truncated"));
        }
        return link.mirror(topicId).isPresent()
                ? Optional.empty()
                : Optional.of(new Outcome.Refused(
                        Refusal.UNKNOWN_TOPIC, "link '" + link.name() + "' has no topic with the id " + topicId));
    }
}
