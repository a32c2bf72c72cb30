package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.codec.Tag;
import io.barnabas.metadata.rules.image.KeptTopics;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A change of the {@link KeptTopics}. */
public sealed interface KeptTopicCommand extends MetadataCommand.Keeping {

    /** Deletes a topic as {@link MetadataCommand.DeleteTopic} does, but its nodes keep their replicas. */
    @Tag(180)
    record DeleteAndKeep(@Tag(1) UUID topicId, @Tag(2) long nowMs) implements KeptTopicCommand {}

    /** Brings a topic back, with its schedule topic. A repeated command succeeds. */
    @Tag(181)
    record Undelete(@Tag(1) UUID topicId) implements KeptTopicCommand {}

    /** Lets the nodes erase the replicas of topics, and of their schedule topics. Leaves out those that are not kept. */
    @Tag(182)
    record Erase(@Tag(1) List<UUID> topicIds) implements KeptTopicCommand {}

    /** Lets one node erase its own replicas of some partitions. Leaves out those that are not kept. */
    @Tag(183)
    record GiveUpReplicas(@Tag(1) int node, @Tag(2) List<UUID> partitionIds) implements KeptTopicCommand {}

    /** Stores the end of a transaction for partitions. Refused when one of them has been undeleted. */
    @Tag(184)
    record KeepMarker(
            @Tag(1) KeptTopics.Marker marker, @Tag(2) List<UUID> partitionIds) implements KeptTopicCommand {}

    /** Forgets stored markers that the leaders of their partitions have written. */
    @Tag(185)
    record MarkersWritten(@Tag(1) Map<UUID, List<KeptTopics.Marker>> markers) implements KeptTopicCommand {}
}
