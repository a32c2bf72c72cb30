package io.barnabas.net.broker.api.topic;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.image.Endpoint;
import io.barnabas.metadata.rules.image.KeptTopics;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.OffsetsTopic;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.ClusterView;
import io.barnabas.net.broker.NodeEndpoints;
import io.barnabas.net.broker.api.AuthorizedOperations;
import io.barnabas.net.broker.api.HashFloodSafe;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.broker.clients.ClientActivity;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.ChangeLog;
import io.barnabas.net.broker.connection.CutOffNode;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.offsets.OffsetsView;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.common.config.DefaultReplicationFactor;
import io.barnabas.net.common.kafkaclient.TopicIds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Metadata: returns nodes, topics and leaders. Creates missing topics when both the node's settings and the client allow it.
 */
public final class MetadataHandler implements ApiHandler<MetadataRequestData, MetadataResponseData> {

    /** The first version in which an empty list of topics does not mean all topics. */
    private static final int FIRST_VERSION_WITH_NO_TOPICS = 1;

    private static final int FIRST_VERSION_WITH_CREATION_FLAG = 4;
    private static final int FIRST_VERSION_WITH_LISTENER_ERROR = 6;
    private static final int FIRST_VERSION_WITH_IDS = 12;
    private static final long CREATION_TIMEOUT_MS = 5_000;

    /** Below the 5 s after which kcat gives up. Numbering many stored offsets may take longer, and goes on. */
    private static final long PREPARATION_TIMEOUT_MS = 3_000;

    /** The most partitions of a response that takes less than a millisecond. */
    private static final int SHORT_ANSWER_PARTITIONS = 200;

    private static final int SHORT_ANSWER_TOPICS = 50;

    private final Broker broker;
    private final TopicMutations mutations;
    private final TopicReadiness readiness;

    public MetadataHandler(Broker broker) {
        this.broker = broker;
        this.mutations = new TopicMutations(broker, 0);
        this.readiness = new TopicReadiness(broker);
    }

    /** Whether the response has many topics or partitions. */
    public boolean takesLong(MetadataRequestData request) {
        MetadataImage image = broker.image();
        boolean all = request.topics() == null || request.topics().isEmpty();
        if ((all ? image.topics().size() : request.topics().size()) > SHORT_ANSWER_TOPICS) {
            return true;
        }
        Stream<TopicInfo> topics = all
                ? image.topics().values().stream()
                : request.topics().stream()
                        .flatMap(topic -> Uuid.ZERO_UUID.equals(topic.topicId())
                                ? Optional.ofNullable(topic.name()).flatMap(image::topic).stream()
                                : image.topic(TopicIds.toJava(topic.topicId())).stream());
        return topics.mapToInt(topic -> topic.partitions().size()).sum() > SHORT_ANSWER_PARTITIONS;
    }

    @Override
    public CompletionStage<MetadataResponseData> handle(RequestContext context, MetadataRequestData request) {
        if (CutOffNode.isAskedAgain(broker, context)) {
            return CompletableFuture.failedFuture(CutOffNode.refusal());
        }
        Map<String, Errors> refused = new HashMap<>();
        Access access = context.access();
        boolean mayCreateAll = access.quietly().allowsCluster(Operation.CREATE);
        List<CompletableFuture<?>> creations = new ArrayList<>();
        for (String name : missing(context, request)) {
            if (mayCreateAll || access.allowsTopic(Operation.CREATE, name)) {
                creations.add(create(context, name, refused));
            } else {
                refused.put(name, Errors.TOPIC_AUTHORIZATION_FAILED);
            }
        }
        if (namesOffsetsTopic(request) && access.quietly().allowsTopic(Operation.DESCRIBE, OffsetsTopic.NAME)) {
            broker.offsetsView().ifPresent(view -> creations.add(prepare(context, view)));
        }
        return CompletableFuture.allOf(creations.toArray(CompletableFuture[]::new))
                .thenApply(done -> respond(context, request, refused));
    }

    private static boolean namesOffsetsTopic(MetadataRequestData request) {
        return request.topics() != null
                && request.topics().stream().anyMatch(topic -> OffsetsTopic.NAME.equals(topic.name()));
    }

    /** Has {@code __consumer_offsets} created, whatever the settings allow: Burrow exits if it is missing or cannot be read yet. */
    private static CompletableFuture<?> prepare(RequestContext context, OffsetsView view) {
        CompletableFuture<Void> prepared = view.prepare();
        return prepared.isDone()
                ? prepared
                : prepared.completeOnTimeout(null, PREPARATION_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                        .thenRunAsync(() -> {}, context.eventLoop());
    }

    private List<String> missing(RequestContext context, MetadataRequestData request) {
        boolean mayCreate = broker.settings().autoCreateTopics()
                && (context.apiVersion() < FIRST_VERSION_WITH_CREATION_FLAG || request.allowAutoTopicCreation());
        if (!mayCreate || request.topics() == null) {
            return List.of();
        }
        return request.topics().stream()
                .filter(topic -> Uuid.ZERO_UUID.equals(topic.topicId()))
                .map(MetadataRequestTopic::name)
                .filter(name -> name != null
                        && TopicNames.validationError(name).isEmpty()
                        && broker.image().topic(name).isEmpty())
                // The defaults do not suit it, and the registry creates it.
                .filter(name -> !name.equals(TopicNames.SCHEMAS))
                .distinct()
                .filter(name -> context.access().quietly().allowsTopic(Operation.DESCRIBE, name))
                .toList();
    }

    private CompletableFuture<?> create(RequestContext context, String name, Map<String, Errors> refused) {
        boolean awaitsVoters = DefaultReplicationFactor.unregisteredVoters(broker.image()) > 0;
        MetadataCommand command = new MetadataCommand.CreateTopic(
                UUID.randomUUID(),
                name,
                NewTopics.partitions(broker, name),
                NewTopics.replicationFactor(broker, name),
                List.of(),
                Map.of());
        return mutations
                .propose(context, command)
                .thenComposeAsync(
                        answer -> {
                            Errors code =
                                    answer instanceof Proposals.Answer.Failed failed ? failed.error() : Errors.NONE;
                            if (code == Errors.NONE) {
                                ChangeLog.createdOnDemand(context, ApiKeys.METADATA, name, broker.events());
                            }
                            if (answer instanceof Proposals.Answer.Failed(Errors error, String reason)
                                    && error == Errors.POLICY_VIOLATION) {
                                // The response has no room for the reason.
                                context.client()
                                        .rejected("the creation of topic " + name, Optional.empty(), error, reason);
                            }
                            // When another client has just created the topic, it exists all the same.
                            if (code == Errors.NONE || code == Errors.TOPIC_ALREADY_EXISTS) {
                                return readiness.await(name, context.eventLoop(), CREATION_TIMEOUT_MS);
                            }
                            // Clients treat these errors as final, but ask again while a leader is not available.
                            boolean passes = code == Errors.REQUEST_TIMED_OUT
                                    || code == Errors.THROTTLING_QUOTA_EXCEEDED
                                    || awaitsVoters && code == Errors.INVALID_REPLICATION_FACTOR;
                            refused.put(name, passes ? Errors.LEADER_NOT_AVAILABLE : code);
                            return CompletableFuture.completedFuture(null);
                        },
                        context.eventLoop());
    }

    private MetadataResponseData respond(
            RequestContext context, MetadataRequestData request, Map<String, Errors> refused) {
        ClusterView view = new ClusterView(broker, context.listener());
        MetadataResponseData response = new MetadataResponseData()
                .setClusterId(view.image().clusterId())
                .setControllerId(view.controller());
        for (NodeInfo node : view.liveNodes()) {
            Endpoint endpoint = NodeEndpoints.of(node, context.listener()).orElseThrow();
            response.brokers()
                    .add(new MetadataResponseBroker()
                            .setNodeId(node.id())
                            .setHost(endpoint.host())
                            .setPort(endpoint.port())
                            .setRack(node.rack().orElse(null)));
        }
        boolean all = request.topics() == null
                || (context.apiVersion() < FIRST_VERSION_WITH_NO_TOPICS
                        && request.topics().isEmpty());
        if (all) {
            Access access = context.access().quietly();
            Stream.concat(
                            view.image().topics().values().stream(),
                            view.image().readableTopic(OffsetsTopic.NAME).stream())
                    .filter(topic -> access.allowsTopic(Operation.DESCRIBE, topic.name()))
                    .forEach(topic -> response.topics().add(describe(context, view, topic)));
        } else {
            named(request).forEach(topic -> response.topics().add(find(context, view, topic, refused)));
            countErrors(context.client(), view.image(), response);
        }
        if (request.includeClusterAuthorizedOperations()) {
            response.setClusterAuthorizedOperations(AuthorizedOperations.ofCluster(context.access()));
        }
        if (request.includeTopicAuthorizedOperations()) {
            response.topics().stream()
                    .filter(topic -> topic.errorCode() != Errors.TOPIC_AUTHORIZATION_FAILED.code())
                    .filter(topic -> topic.name() != null)
                    .forEach(topic -> topic.setTopicAuthorizedOperations(
                            AuthorizedOperations.of(context.access(), ResourceKind.TOPIC, topic.name())));
        }
        return response;
    }

    /** Lets {@code client list} show who wants a topic that is forbidden or deleted. Such a client gets no further than this request. */
    private static void countErrors(ClientActivity client, MetadataImage image, MetadataResponseData response) {
        Set<String> unknown = new HashSet<>();
        for (MetadataResponseTopic topic : response.topics()) {
            Errors error = Errors.forCode(topic.errorCode());
            if (error == Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                unknown.add(topic.name());
            } else if (error != Errors.POLICY_VIOLATION && ClientActivity.isRejection(error)) {
                // The refusal of a space is counted with its reason.
                String name = Objects.toString(topic.name(), "");
                client.missed(image.topic(name).map(TopicInfo::id), error, "topic '" + name + "'");
            }
        }
        if (!unknown.isEmpty()) {
            image.keptTopics().byId().values().stream()
                    .map(KeptTopics.Kept::topic)
                    .filter(topic -> unknown.contains(topic.name()))
                    .forEach(topic -> client.missed(
                            Optional.of(topic.id()),
                            Errors.UNKNOWN_TOPIC_OR_PARTITION,
                            "topic '" + topic.name() + "' has been deleted"));
        }
    }

    /** Returns each requested topic once, as in Kafka, even if the request names it several times. */
    private static List<MetadataRequestTopic> named(MetadataRequestData request) {
        Set<String> names = new HashSet<>();
        Set<Uuid> ids = new HashSet<>();
        return request.topics().stream()
                .filter(topic ->
                        Uuid.ZERO_UUID.equals(topic.topicId()) ? names.add(topic.name()) : ids.add(topic.topicId()))
                .toList();
    }

    private static MetadataResponseTopic find(
            RequestContext context, ClusterView view, MetadataRequestTopic wanted, Map<String, Errors> refused) {
        // Clients leave the name null or empty beside an id, and get it back so when the topic is not found. A Java
        // consumer leaves it empty; after an answer with null it never asks for metadata again.
        boolean byId = !Uuid.ZERO_UUID.equals(wanted.topicId());
        boolean nameless = !byId && wanted.name() == null;
        if (nameless || (byId && context.apiVersion() < FIRST_VERSION_WITH_IDS)) {
            // Versions 10 and 11 have room for an id in the request, but none for a nameless topic in the response.
            return new HashFloodSafe.MetadataTopic()
                    .setName("")
                    .setTopicId(wanted.topicId())
                    .setErrorCode(Errors.INVALID_REQUEST.code());
        }
        Optional<TopicInfo> topic = byId
                ? view.image().readableTopic(TopicIds.toJava(wanted.topicId()))
                : view.image().readableTopic(wanted.name());
        // Only clients that may describe a topic learn whether its name is taken; ids cannot be guessed.
        if ((topic.isPresent() || !byId)
                && !context.access()
                        .allowsTopic(
                                Operation.DESCRIBE, topic.map(TopicInfo::name).orElse(wanted.name()))) {
            return new HashFloodSafe.MetadataTopic()
                    .setName(wanted.name())
                    .setTopicId(wanted.topicId())
                    .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
        }
        if (topic.isPresent()) {
            return describe(context, view, topic.get());
        }
        Errors error;
        if (byId) {
            error = Errors.UNKNOWN_TOPIC_ID;
        } else if (OffsetsTopic.NAME.equals(wanted.name())) {
            // It appears when the upgrade is finished, or the quorum answers. Clients ask again after this error.
            error = Errors.UNKNOWN_TOPIC_OR_PARTITION;
        } else if (TopicNames.validationError(wanted.name()).isPresent()) {
            error = Errors.INVALID_TOPIC_EXCEPTION;
        } else {
            error = refused.getOrDefault(wanted.name(), Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        return new HashFloodSafe.MetadataTopic()
                .setName(wanted.name())
                .setTopicId(wanted.topicId())
                .setErrorCode(error.code());
    }

    private static MetadataResponseTopic describe(RequestContext context, ClusterView view, TopicInfo topic) {
        MetadataResponseTopic described = new HashFloodSafe.MetadataTopic()
                .setName(topic.name())
                .setTopicId(TopicIds.toKafka(topic.id()))
                .setIsInternal(OffsetsTopic.NAME.equals(topic.name()));
        for (PartitionInfo partition : topic.partitions()) {
            ClusterView.PartitionView seen = view.partition(topic, partition);
            Errors error = seen.error() == Errors.LISTENER_NOT_FOUND
                            && context.apiVersion() < FIRST_VERSION_WITH_LISTENER_ERROR
                    ? Errors.LEADER_NOT_AVAILABLE
                    : seen.error();
            described
                    .partitions()
                    .add(new MetadataResponsePartition()
                            .setErrorCode(error.code())
                            .setPartitionIndex(partition.partition())
                            .setLeaderId(seen.leader())
                            .setLeaderEpoch(seen.epoch())
                            .setReplicaNodes(partition.replicas())
                            .setIsrNodes(seen.inSync())
                            .setOfflineReplicas(seen.offline()));
        }
        return described;
    }
}
