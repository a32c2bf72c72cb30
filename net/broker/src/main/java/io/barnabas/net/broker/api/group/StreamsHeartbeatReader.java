package io.barnabas.net.broker.api.group;

import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.streams.StreamsClient;
import io.barnabas.metadata.rules.group.streams.Task;
import io.barnabas.metadata.rules.group.streams.TaskRole;
import io.barnabas.metadata.rules.group.streams.Topology;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.StreamsInvalidTopologyException;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.CopartitionGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskOffset;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;

/** The translation of a StreamsGroupHeartbeat into the coordinator's request. */
final class StreamsHeartbeatReader {

    private StreamsHeartbeatReader() {}

    /** Translates a request; throws the exception of Kafka's error code when its parts do not fit together. */
    static GroupRequest.StreamsHeartbeat read(RequestContext context, StreamsGroupHeartbeatRequestData request) {
        StreamsClient client = new StreamsClient(
                Objects.requireNonNullElse(context.clientId(), ""),
                JoinGroupHandler.clientHost(context),
                Coordination.present(request.instanceId()),
                Coordination.present(request.rackId()),
                Optional.of(request.rebalanceTimeoutMs()).filter(ms -> ms >= 0),
                Coordination.present(request.processId()),
                Optional.ofNullable(request.userEndpoint())
                        .map(endpoint -> new StreamsClient.Endpoint(endpoint.host(), endpoint.port())),
                Optional.ofNullable(request.clientTags()).map(StreamsHeartbeatReader::map));
        GroupRequest.TaskReport tasks = new GroupRequest.TaskReport(
                owned(request),
                Optional.ofNullable(request.taskOffsets()).map(StreamsHeartbeatReader::offsets),
                Optional.ofNullable(request.taskEndOffsets()).map(StreamsHeartbeatReader::offsets));
        return new GroupRequest.StreamsHeartbeat(
                request.groupId(),
                request.memberId(),
                request.memberEpoch(),
                client,
                Optional.ofNullable(request.topology()).map(StreamsHeartbeatReader::topology),
                tasks,
                request.endpointInformationEpoch(),
                request.shutdownApplication());
    }

    private static Optional<Map<TaskRole, Set<Integer>>> owned(StreamsGroupHeartbeatRequestData request) {
        if (request.activeTasks() == null && request.standbyTasks() == null && request.warmupTasks() == null) {
            return Optional.empty();
        } else if (request.activeTasks() == null || request.standbyTasks() == null || request.warmupTasks() == null) {
            throw new InvalidRequestException("a member must send its active, standby and warm-up tasks together");
        }
        Map<TaskRole, Set<Integer>> owned = new TreeMap<>();
        add(request.activeTasks(), true, owned);
        add(request.standbyTasks(), false, owned);
        add(request.warmupTasks(), false, owned);
        return Optional.of(owned);
    }

    private static void add(List<TaskIds> tasks, boolean active, Map<TaskRole, Set<Integer>> owned) {
        for (TaskIds ids : tasks) {
            if (!ids.partitions().isEmpty()) {
                owned.computeIfAbsent(new TaskRole(ids.subtopologyId(), active), any -> new TreeSet<>())
                        .addAll(ids.partitions());
            }
        }
    }

    private static Map<Task, Long> offsets(List<TaskOffset> reported) {
        Map<Task, Long> offsets = new TreeMap<>();
        reported.forEach(task -> offsets.put(new Task(task.subtopologyId(), task.partition()), task.offset()));
        return offsets;
    }

    private static Topology topology(StreamsGroupHeartbeatRequestData.Topology sent) {
        Map<String, Topology.Subtopology> parts = new TreeMap<>();
        for (Subtopology part : sent.subtopologies()) {
            if (parts.put(part.subtopologyId(), subtopology(part)) != null) {
                throw new StreamsInvalidTopologyException("two subtopologies have the same id");
            }
        }
        return new Topology(sent.epoch(), parts);
    }

    private static Topology.Subtopology subtopology(Subtopology part) {
        if (!part.sourceTopicRegex().isEmpty()) {
            throw new InvalidRequestException(
                    "subscribing to source topics by pattern requires group.protocol=classic");
        }
        // Sorted, since instances of one application may list the same joins in different orders.
        List<Set<String>> joins = part.copartitionGroups().stream()
                .map(group -> joined(part, group))
                .sorted(Comparator.comparingInt(Set::hashCode))
                .toList();
        return new Topology.Subtopology(
                new TreeSet<>(part.sourceTopics()),
                internal(part.repartitionSourceTopics()),
                new TreeSet<>(part.repartitionSinkTopics()),
                internal(part.stateChangelogTopics()),
                joins);
    }

    private static Set<String> joined(Subtopology part, CopartitionGroup group) {
        Set<String> topics = new TreeSet<>();
        group.sourceTopics().forEach(index -> topics.add(at(part.sourceTopics(), index)));
        group.repartitionSourceTopics()
                .forEach(index ->
                        topics.add(at(part.repartitionSourceTopics(), index).name()));
        return topics;
    }

    private static <T> T at(List<T> topics, short index) {
        if (index < 0 || index >= topics.size()) {
            throw new StreamsInvalidTopologyException(
                    "a copartition group refers to topic number " + index + " in a list of " + topics.size());
        }
        return topics.get(index);
    }

    private static Map<String, Topology.InternalTopic> internal(List<TopicInfo> sent) {
        Map<String, Topology.InternalTopic> topics = new TreeMap<>();
        sent.forEach(topic -> topics.put(
                topic.name(),
                new Topology.InternalTopic(topic.partitions(), topic.replicationFactor(), map(topic.topicConfigs()))));
        return topics;
    }

    private static Map<String, String> map(List<KeyValue> pairs) {
        Map<String, String> map = new TreeMap<>();
        pairs.forEach(pair -> map.put(pair.key(), pair.value()));
        return map;
    }
}
