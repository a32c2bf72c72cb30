package io.barnabas.net.broker.connection;

import io.barnabas.metadata.rules.group.GroupRecord.CommittedOffset;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.common.text.Controls;
import io.barnabas.net.common.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/** Describes the resets and deletions of a group's offsets for the audit trail. */
final class OffsetChanges {
    /** So many fit into an entry. */
    private static final int PARTITIONS_IN_A_LINE = 40;

    private static final int MAX_GROUP_CHARS = 300;

    private final Map<TopicPartition, Long> old;

    /** @param stored the group's offsets before the request */
    OffsetChanges(List<CommittedOffset> stored, MetadataImage image) {
        old = stored.stream()
                .filter(offset -> offset.isOfLivingTopic(image))
                .collect(Collectors.toMap(
                        offset -> new TopicPartition(offset.topic(), offset.partition()), CommittedOffset::offset));
    }

    /** Returns the lines for the partitions that were changed; empty for any other request. */
    Optional<List<String>> of(ApiMessage request, ApiMessage response) {
        if (request instanceof OffsetCommitRequestData asked && response instanceof OffsetCommitResponseData done) {
            // The response has the partitions in the order of the request, and always the names of their topics.
            var offsets = asked.topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .iterator();
            List<String> lines = new ArrayList<>();
            for (var topic : done.topics()) {
                List<String> changes = new ArrayList<>();
                for (var partition : topic.partitions()) {
                    long offset = offsets.next().committedOffset();
                    if (partition.errorCode() == 0) {
                        changes.add("partition " + partition.partitionIndex() + " to " + offset
                                + was(topic.name(), partition.partitionIndex()));
                    }
                }
                lines("Set", asked.groupId(), topic.name(), changes.stream()).forEach(lines::add);
            }
            return Optional.of(lines);
        } else if (request instanceof OffsetDeleteRequestData asked
                && response instanceof OffsetDeleteResponseData done) {
            return Optional.of(done.topics().stream()
                    .flatMap(topic -> lines(
                            "Deleted",
                            asked.groupId(),
                            topic.name(),
                            topic.partitions().stream()
                                    .filter(partition -> partition.errorCode() == 0)
                                    .map(partition -> "partition " + partition.partitionIndex()
                                            + was(topic.name(), partition.partitionIndex()))))
                    .toList());
        }
        return Optional.empty();
    }

    private String was(String topic, int partition) {
        return OldValues.was(Optional.ofNullable(old.get(new TopicPartition(topic, partition)))
                .map(String::valueOf));
    }

    private static Stream<String> lines(String verb, String group, String topic, Stream<String> changes) {
        return changes.gather(Gatherers.windowFixed(PARTITIONS_IN_A_LINE))
                .map(some -> Controls.line(verb + " offsets in " + topic + " of group "
                        + Words.shortened(group, MAX_GROUP_CHARS) + ": " + String.join(", ", some)));
    }
}
