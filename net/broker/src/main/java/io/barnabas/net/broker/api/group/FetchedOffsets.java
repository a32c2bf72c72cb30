package io.barnabas.net.broker.api.group;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.group.GroupRecord.CommittedOffset;
import io.barnabas.metadata.rules.group.GroupResponse.TopicPartition;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.common.kafkaclient.TopicIds;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.Errors;

/**
 * Builds the answer to one group's OffsetFetch from the requested partitions and the committed offsets, or from an error.
 */
final class FetchedOffsets {

    private static final long NOTHING_COMMITTED = -1;
    private static final int FIRST_VERSION_WITH_GROUP_ERROR = 2;

    private final MetadataImage image;
    private final Access access;
    private final String group;
    private final boolean byId;
    /** The requested partitions; empty for all partitions with committed offsets. */
    private final Optional<Collection<Wanted>> wanted;

    private Map<TopicPartition, CommittedOffset> committed = Map.of();
    private Set<TopicPartition> unstable = Set.of();
    private Errors error = Errors.NONE;

    FetchedOffsets(MetadataImage image, Access access, OffsetFetchRequestGroup asked, boolean byId) {
        this.image = image;
        this.access = access;
        this.group = asked.groupId();
        this.byId = byId;
        this.wanted = Optional.ofNullable(asked.topics()).map(topics -> wanted(topics, byId));
    }

    /**
     * The requested partitions of a topic, each once even if named several times: the metadata committed with an offset may
     * be long.
     */
    private record Wanted(String name, Uuid topicId, Set<Integer> partitions) {}

    private static Collection<Wanted> wanted(List<OffsetFetchRequestTopics> topics, boolean byId) {
        Map<Object, Wanted> wanted = new LinkedHashMap<>();
        for (OffsetFetchRequestTopics topic : topics) {
            wanted.computeIfAbsent(
                            byId ? topic.topicId() : topic.name(),
                            key -> new Wanted(topic.name(), topic.topicId(), new LinkedHashSet<>()))
                    .partitions()
                    .addAll(topic.partitionIndexes());
        }
        return wanted.values();
    }

    /** Returns the requested partitions, by the topic names under which offsets are stored; empty for all. */
    Optional<Map<String, ? extends Collection<Integer>>> wanted() {
        return wanted.map(topics -> {
            Map<String, Set<Integer>> byName = new HashMap<>();
            topics.forEach(topic -> name(topic)
                    .filter(name -> access.allowsTopic(Operation.DESCRIBE, name))
                    .ifPresent(name -> byName.put(name, topic.partitions())));
            return byName;
        });
    }

    /**
     * Sets the offsets that the group has committed.
     *
     * @param changing partitions whose offsets are withheld, because an open transaction may change them
     */
    FetchedOffsets with(List<CommittedOffset> offsets, Set<TopicPartition> changing) {
        unstable = changing;
        committed = new HashMap<>();
        offsets.forEach(offset -> committed.put(new TopicPartition(offset.topic(), offset.partition()), offset));
        return this;
    }

    FetchedOffsets refused(Errors reason) {
        error = reason;
        return this;
    }

    /** Returns the answer for one of several groups. */
    OffsetFetchResponseGroup ofGroup() {
        OffsetFetchResponseGroup answer = new OffsetFetchResponseGroup().setGroupId(group);
        return error == Errors.NONE ? answer.setTopics(topics()) : answer.setErrorCode(error.code());
    }

    /**
     * Returns the answer for the only group of an older version. In version 1, only the partitions have room for an error.
     */
    OffsetFetchResponseData ofOneGroup(short version) {
        OffsetFetchResponseData response = new OffsetFetchResponseData();
        if (version >= FIRST_VERSION_WITH_GROUP_ERROR) {
            response.setErrorCode(error.code());
        }
        if (error != Errors.NONE && wanted.isEmpty()) {
            return response;
        }
        return response.setTopics(topics().stream()
                .map(topic -> new OffsetFetchResponseTopic()
                        .setName(topic.name())
                        .setPartitions(topic.partitions().stream()
                                .map(FetchedOffsets::older)
                                .toList()))
                .toList());
    }

    private static OffsetFetchResponsePartition older(OffsetFetchResponsePartitions partition) {
        return new OffsetFetchResponsePartition()
                .setPartitionIndex(partition.partitionIndex())
                .setCommittedOffset(partition.committedOffset())
                .setCommittedLeaderEpoch(partition.committedLeaderEpoch())
                .setMetadata(partition.metadata())
                .setErrorCode(partition.errorCode());
    }

    /** Returns the topics in the order of the request, but as in Kafka those with unknown ids last. */
    private List<OffsetFetchResponseTopics> topics() {
        return wanted.map(topics -> topics.stream()
                        .sorted(Comparator.comparing(
                                (Wanted topic) -> name(topic).isEmpty()))
                        .map(this::topic)
                        .toList())
                .orElseGet(this::all);
    }

    private List<OffsetFetchResponseTopics> all() {
        Map<String, OffsetFetchResponseTopics> topics = new TreeMap<>();
        Access quiet = access.quietly();
        committed.forEach((partition, offset) -> {
            if (quiet.allowsTopic(Operation.DESCRIBE, partition.topic())) {
                topics.computeIfAbsent(partition.topic(), name -> named(offset))
                        .partitions()
                        .add(committed(partition));
            }
        });
        return List.copyOf(topics.values());
    }

    private OffsetFetchResponseTopics named(CommittedOffset offset) {
        UUID id = offset.topicId();
        return byId
                ? new OffsetFetchResponseTopics().setTopicId(TopicIds.toKafka(id))
                : new OffsetFetchResponseTopics().setName(offset.topic());
    }

    private OffsetFetchResponseTopics topic(Wanted topic) {
        Optional<String> name = name(topic);
        boolean forbidden = name.isPresent() && !access.quietly().allowsTopic(Operation.DESCRIBE, name.get());
        return new OffsetFetchResponseTopics()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitions(topic.partitions().stream()
                        .map(index -> {
                            if (name.isPresent() && !forbidden) {
                                return committed(new TopicPartition(name.get(), index));
                            }
                            Errors why = forbidden ? Errors.TOPIC_AUTHORIZATION_FAILED : Errors.UNKNOWN_TOPIC_ID;
                            return partition(index, Optional.empty()).setErrorCode(why.code());
                        })
                        .toList());
    }

    private Optional<String> name(Wanted topic) {
        return byId
                ? image.readableTopic(TopicIds.toJava(topic.topicId())).map(TopicInfo::name)
                : Optional.of(topic.name());
    }

    private OffsetFetchResponsePartitions committed(TopicPartition partition) {
        return error == Errors.NONE && unstable.contains(partition)
                ? partition(partition.partition(), Optional.empty()).setErrorCode(Errors.UNSTABLE_OFFSET_COMMIT.code())
                : partition(partition.partition(), Optional.ofNullable(committed.get(partition)));
    }

    private OffsetFetchResponsePartitions partition(int index, Optional<CommittedOffset> offset) {
        return new OffsetFetchResponsePartitions()
                .setPartitionIndex(index)
                .setCommittedOffset(offset.map(CommittedOffset::offset).orElse(NOTHING_COMMITTED))
                .setCommittedLeaderEpoch(
                        offset.map(CommittedOffset::leaderEpoch).orElse(-1))
                .setMetadata(offset.map(CommittedOffset::metadata).orElse(""))
                .setErrorCode(error.code());
    }
}
