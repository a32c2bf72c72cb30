package io.barnabas.net.broker.api.group;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse;
import io.barnabas.metadata.rules.group.GroupResponse.StreamsHeartbeatDone;
import io.barnabas.metadata.rules.group.streams.StreamsStatus;
import io.barnabas.metadata.rules.group.streams.TaskRole;
import io.barnabas.metadata.rules.group.streams.Topology;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.KafkaErrors;
import io.barnabas.net.broker.api.topic.CreateTopicsHandler;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.ChangeLog;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.events.EventLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.EndpointToPartitions;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.Status;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse;
import org.jspecify.annotations.Nullable;

/**
 * StreamsGroupHeartbeat: the one request by which a stream thread joins its group, gets tasks and leaves (KIP-1071). Missing
 * internal topics are created as if the member had sent CreateTopics.
 */
public final class StreamsGroupHeartbeatHandler
        implements ApiHandler<StreamsGroupHeartbeatRequestData, StreamsGroupHeartbeatResponseData> {

    private static final int FIRST_VERSION_WITH_MISSING_TAGS = 1;
    private static final int MAX_TOPICS_PER_HEARTBEAT = 100;
    private static final short DEFAULT_REPLICATION_FACTOR = -1;

    private final Coordination coordination;
    private final CreateTopicsHandler creation;
    private final EventLog events;

    public StreamsGroupHeartbeatHandler(Broker broker) {
        this.coordination = new Coordination(broker.groups());
        this.creation = new CreateTopicsHandler(broker);
        this.events = broker.events();
    }

    @Override
    public CompletionStage<StreamsGroupHeartbeatResponseData> handle(
            RequestContext context, StreamsGroupHeartbeatRequestData request) {
        GroupRequest.StreamsHeartbeat heartbeat;
        try {
            heartbeat = StreamsHeartbeatReader.read(context, request);
        } catch (ApiException e) {
            return refuse(Errors.forException(e), e.getMessage());
        }
        if (!heartbeat.topology().orElse(Topology.EMPTY).topics().stream()
                .allMatch(topic -> context.access().allowsTopic(Operation.DESCRIBE, topic))) {
            return refuse(Errors.TOPIC_AUTHORIZATION_FAILED, "the topology has topics that you may not describe");
        }
        return coordination.ask(heartbeat, Function.identity()).thenCompose(response -> switch (response) {
            case GroupResponse.Failed failed -> refuse(KafkaErrors.of(failed.error()), failed.message());
            case StreamsHeartbeatDone done ->
                create(context, done.missingTopics())
                        .thenApply(failure -> answer(done)
                                .setMemberId(request.memberId())
                                .setStatus(statuses(context, done, failure)));
            default ->
                CompletableFuture.completedFuture(new StreamsGroupHeartbeatResponseData()
                        .setMemberId(request.memberId())
                        .setMemberEpoch(request.memberEpoch()));
        });
    }

    private static CompletionStage<StreamsGroupHeartbeatResponseData> refuse(Errors error, @Nullable String why) {
        return CompletableFuture.completedFuture(new StreamsGroupHeartbeatResponseData()
                .setErrorCode(error.code())
                .setErrorMessage(why));
    }

    /** Creates internal topics; completes with the reason if one cannot be created. */
    private CompletionStage<Optional<String>> create(
            RequestContext context, Map<String, Topology.InternalTopic> missing) {
        if (missing.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        // Validated first: every heartbeat tries again, and refused proposals would fill the metadata log.
        return create(context, missing, true)
                .thenCompose(failure -> failure.isPresent()
                        ? CompletableFuture.completedFuture(failure)
                        : create(context, missing, false));
    }

    private CompletionStage<Optional<String>> create(
            RequestContext context, Map<String, Topology.InternalTopic> missing, boolean validateOnly) {
        CreateTopicsRequestData request =
                new CreateTopicsRequestData().setTimeoutMs(0).setValidateOnly(validateOnly);
        missing.entrySet().stream()
                .limit(MAX_TOPICS_PER_HEARTBEAT)
                .forEach(topic -> request.topics().add(creatable(topic.getKey(), topic.getValue())));
        return CompletableFuture.completedFuture(request)
                .thenComposeAsync(asked -> creation.handle(context, asked), context.eventLoop())
                .thenApply(response -> validateOnly ? response : logged(context, response))
                .thenApply(response -> response.topics().stream()
                        .filter(topic -> topic.errorCode() != Errors.NONE.code()
                                && topic.errorCode() != Errors.TOPIC_ALREADY_EXISTS.code())
                        .map(topic -> String.format(
                                Locale.ROOT, "; %s cannot be created: %.1000s", topic.name(), topic.errorMessage()))
                        .findFirst());
    }

    private CreateTopicsResponseData logged(RequestContext context, CreateTopicsResponseData response) {
        response.topics().stream()
                .filter(topic -> topic.errorCode() == Errors.NONE.code())
                .forEach(topic ->
                        ChangeLog.createdOnDemand(context, ApiKeys.STREAMS_GROUP_HEARTBEAT, topic.name(), events));
        return response;
    }

    private static CreatableTopic creatable(String name, Topology.InternalTopic topic) {
        CreatableTopic creatable = new CreatableTopic()
                .setName(name)
                .setNumPartitions(topic.partitions())
                .setReplicationFactor(
                        topic.replicationFactor() == 0 ? DEFAULT_REPLICATION_FACTOR : topic.replicationFactor());
        topic.configs()
                .forEach((key, value) -> creatable
                        .configs()
                        .add(new CreatableTopicConfig().setName(key).setValue(value)));
        return creatable;
    }

    private static List<Status> statuses(
            RequestContext context, StreamsHeartbeatDone done, Optional<String> creationFailure) {
        List<Status> statuses = new ArrayList<>();
        for (StreamsStatus status : done.statuses()) {
            StreamsStatus.Code code = status.code();
            if (code != StreamsStatus.Code.MISSING_CLIENT_TAGS
                    || context.apiVersion() >= FIRST_VERSION_WITH_MISSING_TAGS) {
                String cause = code == StreamsStatus.Code.MISSING_INTERNAL_TOPICS ? creationFailure.orElse("") : "";
                statuses.add(new Status()
                        .setStatusCode(StreamsGroupHeartbeatResponse.Status.valueOf(code.name())
                                .code())
                        .setStatusDetail(status.detail() + cause));
            }
        }
        return statuses;
    }

    private static StreamsGroupHeartbeatResponseData answer(StreamsHeartbeatDone done) {
        StreamsGroupHeartbeatResponseData answer = new StreamsGroupHeartbeatResponseData()
                .setMemberEpoch(done.memberEpoch())
                .setHeartbeatIntervalMs(done.settings().heartbeatIntervalMs())
                .setTaskOffsetIntervalMs(done.settings().standbys().taskOffsetIntervalMs())
                .setAcceptableRecoveryLag(done.settings().standbys().acceptableRecoveryLag())
                .setEndpointInformationEpoch(done.endpointsEpoch());
        done.assignment()
                .ifPresent(tasks -> answer.setActiveTasks(tasks(tasks, true))
                        .setStandbyTasks(tasks(tasks, false))
                        .setWarmupTasks(List.of()));
        done.endpoints()
                .ifPresent(endpoints -> answer.setPartitionsByUserEndpoint(endpoints.stream()
                        .map(StreamsGroupHeartbeatHandler::endpoint)
                        .toList()));
        return answer;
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

    private static EndpointToPartitions endpoint(GroupResponse.EndpointPartitions behind) {
        return new EndpointToPartitions()
                .setUserEndpoint(new Endpoint()
                        .setHost(behind.endpoint().host())
                        .setPort(behind.endpoint().port()))
                .setActivePartitions(partitions(behind.active()))
                .setStandbyPartitions(partitions(behind.standby()));
    }

    private static List<TopicPartition> partitions(Map<String, Set<Integer>> topics) {
        return topics.entrySet().stream()
                .map(topic ->
                        new TopicPartition().setTopic(topic.getKey()).setPartitions(List.copyOf(topic.getValue())))
                .toList();
    }
}
