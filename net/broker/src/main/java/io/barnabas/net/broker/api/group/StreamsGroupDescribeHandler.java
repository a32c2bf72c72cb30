package io.barnabas.net.broker.api.group;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse;
import io.barnabas.metadata.rules.group.GroupResponse.StreamsDescription;
import io.barnabas.metadata.rules.group.streams.StickyTaskAssignor;
import io.barnabas.metadata.rules.group.streams.StreamsClient;
import io.barnabas.metadata.rules.group.streams.Task;
import io.barnabas.metadata.rules.group.streams.TaskRole;
import io.barnabas.metadata.rules.group.streams.Topology;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.KafkaErrors;
import io.barnabas.net.broker.api.AuthorizedOperations;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.security.access.Access;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TaskOffset;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TopicInfo;
import org.apache.kafka.common.protocol.Errors;

/** StreamsGroupDescribe: describes Streams groups, with their topics and the tasks of their members (KIP-1071). */
public final class StreamsGroupDescribeHandler
        implements ApiHandler<StreamsGroupDescribeRequestData, StreamsGroupDescribeResponseData> {

    /** The status of a topology's graph (KIP-1331), which Kafka too stores only with a plugin. */
    private static final byte NOT_STORED = 1;

    private final Broker broker;
    private final Coordination coordination;

    public StreamsGroupDescribeHandler(Broker broker) {
        this.broker = broker;
        this.coordination = new Coordination(broker.groups());
    }

    @Override
    public CompletionStage<StreamsGroupDescribeResponseData> handle(
            RequestContext context, StreamsGroupDescribeRequestData request) {
        List<CompletableFuture<DescribedGroup>> groups = request.groupIds().stream()
                .distinct()
                .map(group -> describe(context.access(), request, group))
                .toList();
        return Coordination.all(groups).thenApply(done -> new StreamsGroupDescribeResponseData().setGroups(done));
    }

    private CompletableFuture<DescribedGroup> describe(
            Access access, StreamsGroupDescribeRequestData request, String group) {
        if (!access.allowsGroup(Operation.DESCRIBE, group)) {
            return CompletableFuture.completedFuture(
                    refused(group, Errors.GROUP_AUTHORIZATION_FAILED, "you may not describe the group"));
        } else if (group.isEmpty()) {
            return CompletableFuture.completedFuture(refused(group, Errors.INVALID_GROUP_ID, "the group id is empty"));
        }
        return coordination.ask(
                new GroupRequest.DescribeStreams(group),
                StreamsDescription.class,
                found -> described(access, request, found),
                failed -> refused(group, KafkaErrors.of(failed.error()), failed.message()));
    }

    private static DescribedGroup refused(String group, Errors error, String message) {
        return new DescribedGroup().setGroupId(group).setErrorCode(error.code()).setErrorMessage(message);
    }

    private DescribedGroup described(Access access, StreamsGroupDescribeRequestData request, StreamsDescription group) {
        Topology topology = group.topology();
        if (!topology.topics().stream().allMatch(topic -> access.quietly().allowsTopic(Operation.DESCRIBE, topic))) {
            return refused(
                    group.group(),
                    Errors.TOPIC_AUTHORIZATION_FAILED,
                    "the group uses topics that you may not describe");
        }
        DescribedGroup described = new DescribedGroup()
                .setGroupId(group.group())
                .setGroupState(group.state())
                .setGroupEpoch(group.groupEpoch())
                .setAssignmentEpoch(group.assignmentEpoch())
                .setAssignorName(StickyTaskAssignor.NAME)
                .setTopology(new StreamsGroupDescribeResponseData.Topology()
                        .setEpoch(topology.epoch())
                        .setSubtopologies(topology.subtopologies().entrySet().stream()
                                .map(part -> subtopology(part.getKey(), part.getValue()))
                                .toList()))
                .setMembers(group.members().stream()
                        .map(member -> member(member).setTopologyEpoch(topology.epoch()))
                        .toList());
        if (request.includeTopologyDescription()) {
            described.setTopologyDescriptionStatus(NOT_STORED);
        }
        if (request.includeAuthorizedOperations()) {
            described.setAuthorizedOperations(AuthorizedOperations.of(access, ResourceKind.GROUP, group.group()));
        }
        return described;
    }

    private Subtopology subtopology(String id, Topology.Subtopology part) {
        return new Subtopology()
                .setSubtopologyId(id)
                .setSourceTopics(List.copyOf(part.sources()))
                .setRepartitionSinkTopics(List.copyOf(part.repartitionSinks()))
                .setRepartitionSourceTopics(topics(part.repartitionSources()))
                .setStateChangelogTopics(topics(part.changelogs()));
    }

    private List<TopicInfo> topics(Map<String, Topology.InternalTopic> internal) {
        MetadataImage image = broker.image();
        List<TopicInfo> topics = new ArrayList<>();
        internal.forEach((name, topic) -> topics.add(new TopicInfo()
                .setName(name)
                .setPartitions(image.topic(name)
                        .map(created -> created.partitions().size())
                        .orElse(topic.partitions()))
                .setReplicationFactor(topic.replicationFactor())
                .setTopicConfigs(pairs(topic.configs()))));
        return topics;
    }

    private static Member member(GroupResponse.StreamsMember member) {
        GroupRecord.StreamsMemberState state = member.state();
        StreamsClient client = state.client();
        return new Member()
                .setMemberId(state.memberId())
                .setMemberEpoch(state.current().memberEpoch())
                .setInstanceId(client.instanceId().orElse(null))
                .setRackId(client.rack().orElse(null))
                .setClientId(client.clientId())
                .setClientHost(client.host())
                .setProcessId(client.processId().orElse(""))
                .setUserEndpoint(client.endpoint()
                        .map(endpoint -> new Endpoint().setHost(endpoint.host()).setPort(endpoint.port()))
                        .orElse(null))
                .setClientTags(pairs(client.tags().orElse(Map.of())))
                .setTaskOffsets(offsets(member.offsets()))
                .setTaskEndOffsets(offsets(member.endOffsets()))
                .setAssignment(assignment(state.current().assigned()))
                .setTargetAssignment(assignment(state.target()));
    }

    private static Assignment assignment(Map<TaskRole, Set<Integer>> tasks) {
        return new Assignment().setActiveTasks(tasks(tasks, true)).setStandbyTasks(tasks(tasks, false));
    }

    private static List<TaskIds> tasks(Map<TaskRole, Set<Integer>> tasks, boolean active) {
        return tasks.entrySet().stream()
                .filter(entry -> entry.getKey().active() == active)
                .sorted(Map.Entry.comparingByKey())
                .map(entry -> new TaskIds()
                        .setSubtopologyId(entry.getKey().subtopology())
                        .setPartitions(List.copyOf(entry.getValue())))
                .toList();
    }

    private static List<TaskOffset> offsets(Map<Task, Long> offsets) {
        return offsets.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(task -> new TaskOffset()
                        .setSubtopologyId(task.getKey().subtopology())
                        .setPartition(task.getKey().partition())
                        .setOffset(task.getValue()))
                .toList();
    }

    private static List<KeyValue> pairs(Map<String, String> map) {
        return map.entrySet().stream()
                .map(pair -> new KeyValue().setKey(pair.getKey()).setValue(pair.getValue()))
                .toList();
    }
}
