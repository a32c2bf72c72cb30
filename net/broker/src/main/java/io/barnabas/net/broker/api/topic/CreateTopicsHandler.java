package io.barnabas.net.broker.api.topic;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.SpaceRules;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.HashFloodSafe;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.kafkaclient.TopicIds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;

/**
 * CreateTopics: proposes each topic to the metadata quorum, and answers once its partitions have leaders, or with an error.
 */
public final class CreateTopicsHandler implements ApiHandler<CreateTopicsRequestData, CreateTopicsResponseData> {

    /** Stands for the node's default number of partitions or replicas (KIP-464). */
    private static final int DEFAULT = -1;

    private static final int FIRST_VERSION_WITH_QUOTA_ERROR = 6;

    private final Broker broker;
    private final Proposals proposals;
    private final TopicMutations mutations;
    private final TopicReadiness readiness;

    public CreateTopicsHandler(Broker broker) {
        this.broker = broker;
        this.proposals = new Proposals(broker);
        this.mutations = new TopicMutations(broker, FIRST_VERSION_WITH_QUOTA_ERROR);
        this.readiness = new TopicReadiness(broker);
    }

    @Override
    public CompletionStage<CreateTopicsResponseData> handle(RequestContext context, CreateTopicsRequestData request) {
        CreateTopicsResponseData response = new CreateTopicsResponseData();
        List<CompletableFuture<?>> creations = new ArrayList<>();
        Map<String, Integer> mentions = new HashMap<>();
        request.topics().forEach(topic -> mentions.merge(topic.name(), 1, Integer::sum));
        boolean mayCreateAll = context.access().quietly().allowsCluster(Operation.CREATE);
        Set<String> seen = new HashSet<>();
        for (CreatableTopic topic : request.topics()) {
            if (!seen.add(topic.name())) {
                continue;
            }
            CreatableTopicResult result = new HashFloodSafe.CreatedTopic().setName(topic.name());
            response.topics().add(result);
            if (Objects.requireNonNull(mentions.get(topic.name())) > 1) {
                fail(result, Errors.INVALID_REQUEST, "topic '" + topic.name() + "' appears twice in the request");
            } else if (!mayCreateAll && !context.access().allowsTopic(Operation.CREATE, topic.name())) {
                fail(result, Errors.TOPIC_AUTHORIZATION_FAILED, "you may not create topic '" + topic.name() + "'");
            } else {
                creations.add(create(context, request, topic, result));
            }
        }
        return CompletableFuture.allOf(creations.toArray(CompletableFuture[]::new))
                .thenApply(done -> response);
    }

    private CompletableFuture<?> create(
            RequestContext context,
            CreateTopicsRequestData request,
            CreatableTopic topic,
            CreatableTopicResult result) {
        Map<String, String> given = new HashMap<>();
        topic.configs().forEach(config -> given.put(config.name(), config.value()));
        Map<String, String> configs = SpaceRules.withDefaults(broker.image(), topic.name(), given);
        Optional<String> validationError = TopicSettings.validationError(
                        broker.image(),
                        topic.name(),
                        configs,
                        Map.of(),
                        configs,
                        broker.nodeSettings().inForce())
                .or(() -> ScheduleSettings.validationError(context.access(), topic.name(), configs));
        if (validationError.isPresent()) {
            return fail(result, Errors.INVALID_CONFIG, validationError.get());
        }
        Optional<List<List<Integer>>> assignments = assignments(topic);
        if (assignments.isEmpty()) {
            return fail(
                    result, Errors.INVALID_REPLICA_ASSIGNMENT, "assign partitions 0, 1, 2, ... without gaps, or none");
        }
        if (!assignments.get().isEmpty()
                && (topic.numPartitions() != DEFAULT || topic.replicationFactor() != DEFAULT)) {
            return fail(
                    result,
                    Errors.INVALID_REQUEST,
                    "specify either assignments, or a number of partitions and a replication factor, but"
                            + " not both");
        }
        MetadataCommand.CreateTopic command = new MetadataCommand.CreateTopic(
                UUID.randomUUID(),
                topic.name(),
                topic.numPartitions() == DEFAULT ? NewTopics.partitions(broker, topic.name()) : topic.numPartitions(),
                topic.replicationFactor() == DEFAULT
                        ? NewTopics.replicationFactor(broker, topic.name())
                        : topic.replicationFactor(),
                assignments.get(),
                configs);
        if (request.validateOnly()) {
            if (created(context, command, result, proposals.rehearse(command))) {
                // The topic id of a validate-only request belongs to no topic.
                result.setTopicId(Uuid.ZERO_UUID);
            }
            return CompletableFuture.completedFuture(null);
        }
        return mutations
                .propose(context, command)
                .thenComposeAsync(
                        answer -> created(context, command, result, answer)
                                ? CompletableFuture.allOf(
                                        readiness.await(command.name(), context.eventLoop(), request.timeoutMs()),
                                        readiness.awaitSchedule(
                                                command.name(), context.eventLoop(), request.timeoutMs()))
                                : CompletableFuture.completedFuture(null),
                        context.eventLoop());
    }

    /** Returns the replicas of each partition; empty when the request's assignments have gaps. */
    private static Optional<List<List<Integer>>> assignments(CreatableTopic topic) {
        Map<Integer, List<Integer>> byPartition = new TreeMap<>();
        for (CreatableReplicaAssignment assignment : topic.assignments()) {
            byPartition.putIfAbsent(assignment.partitionIndex(), assignment.brokerIds());
        }
        List<List<Integer>> lists = new ArrayList<>();
        for (Map.Entry<Integer, List<Integer>> assignment : byPartition.entrySet()) {
            if (assignment.getKey() != lists.size()) {
                return Optional.empty();
            }
            lists.add(assignment.getValue());
        }
        return lists.size() == topic.assignments().size() ? Optional.of(lists) : Optional.empty();
    }

    private boolean created(
            RequestContext context,
            MetadataCommand.CreateTopic command,
            CreatableTopicResult result,
            Proposals.Answer answer) {
        return switch (answer) {
            case Proposals.Answer.Failed failed -> {
                fail(result, failed.error(), failed.message());
                yield false;
            }
            case Proposals.Answer.Done done -> {
                result.setTopicId(TopicIds.toKafka(command.topicId()));
                if (context.access().quietly().allowsTopic(Operation.DESCRIBE_CONFIGS, command.name())) {
                    fill(result, command);
                } else {
                    result.setTopicConfigErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
                }
                yield true;
            }
        };
    }

    private static CompletableFuture<?> fail(CreatableTopicResult result, Errors error, String message) {
        result.setErrorCode(error.code()).setErrorMessage(message);
        return CompletableFuture.completedFuture(null);
    }

    /** Describes the created topic with all its settings (KIP-525). */
    private void fill(CreatableTopicResult result, MetadataCommand.CreateTopic topic) {
        List<List<Integer>> assigned = topic.assignments();
        result.setNumPartitions(assigned.isEmpty() ? topic.partitions() : assigned.size())
                .setReplicationFactor((short)
                        (assigned.isEmpty()
                                ? topic.replicationFactor()
                                : assigned.getFirst().size()));
        List<CreatableTopicConfigs> configs = new ArrayList<>();
        Map<String, String> node = broker.nodeSettings().inForce();
        TopicConfigs.shownFor(topic.configs())
                .forEach((name, setting) -> configs.add(new CreatableTopicConfigs()
                        .setName(name)
                        .setValue(setting.text(topic.configs(), node))
                        .setConfigSource(
                                setting.sources(topic.configs(), ConfigSource.TOPIC_CONFIG, broker.nodeSettings())
                                        .getFirst()
                                        .type()
                                        .id())));
        result.setConfigs(configs);
    }
}
