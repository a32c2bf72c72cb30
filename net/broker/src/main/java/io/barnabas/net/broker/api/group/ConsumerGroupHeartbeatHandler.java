package io.barnabas.net.broker.api.group;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse.ConsumerHeartbeatDone;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.KafkaErrors;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.common.kafkaclient.TopicIds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData.Assignment;
import org.apache.kafka.common.protocol.Errors;

/**
 * ConsumerGroupHeartbeat: the one request by which a member joins a consumer group, stays in it, gets its assignment and
 * leaves (KIP-848).
 */
public final class ConsumerGroupHeartbeatHandler
        implements ApiHandler<ConsumerGroupHeartbeatRequestData, ConsumerGroupHeartbeatResponseData> {

    private static final int FIRST_VERSION_WITH_CLIENT_IDS = 1;

    private final Broker broker;
    private final Coordination coordination;

    public ConsumerGroupHeartbeatHandler(Broker broker) {
        this.broker = broker;
        this.coordination = new Coordination(broker.groups());
    }

    @Override
    public CompletionStage<ConsumerGroupHeartbeatResponseData> handle(
            RequestContext context, ConsumerGroupHeartbeatRequestData request) {
        if (request.groupId().isBlank()) {
            return refuse(Errors.INVALID_REQUEST, "the group id must not be empty");
        }
        if (context.apiVersion() >= FIRST_VERSION_WITH_CLIENT_IDS
                && request.memberId().isEmpty()) {
            return refuse(Errors.INVALID_REQUEST, "from version 1, a member must generate its own id (KIP-1082)");
        }
        List<String> topics = request.subscribedTopicNames();
        if (topics != null
                && !topics.stream().allMatch(topic -> context.access().allowsTopic(Operation.DESCRIBE, topic))) {
            return refuse(
                    Errors.TOPIC_AUTHORIZATION_FAILED, "the member subscribes to topics that it may not describe");
        }
        GroupRequest.ConsumerHeartbeat heartbeat = new GroupRequest.ConsumerHeartbeat(
                request.groupId(),
                request.memberId(),
                request.memberEpoch(),
                Coordination.present(request.instanceId()),
                Coordination.present(request.rackId()),
                context.clientId() == null ? "" : context.clientId(),
                JoinGroupHandler.clientHost(context),
                request.rebalanceTimeoutMs() < 0 ? OptionalInt.empty() : OptionalInt.of(request.rebalanceTimeoutMs()),
                Optional.ofNullable(request.subscribedTopicNames()).map(TreeSet::new),
                Coordination.present(request.subscribedTopicRegex()),
                Coordination.present(request.serverAssignor()),
                Optional.ofNullable(request.topicPartitions()).map(ConsumerGroupHeartbeatHandler::owned));
        return coordination.ask(
                heartbeat,
                ConsumerHeartbeatDone.class,
                done -> answer(context.access().quietly(), done),
                failed -> new ConsumerGroupHeartbeatResponseData()
                        .setErrorCode(KafkaErrors.of(failed.error()).code())
                        .setErrorMessage(failed.message()));
    }

    private static CompletionStage<ConsumerGroupHeartbeatResponseData> refuse(Errors error, String why) {
        return CompletableFuture.completedFuture(new ConsumerGroupHeartbeatResponseData()
                .setErrorCode(error.code())
                .setErrorMessage(why));
    }

    private static Map<UUID, Set<Integer>> owned(List<TopicPartitions> topics) {
        Map<UUID, Set<Integer>> owned = new HashMap<>();
        for (TopicPartitions topic : topics) {
            UUID id = TopicIds.toJava(topic.topicId());
            owned.put(id, new TreeSet<>(topic.partitions()));
        }
        return owned;
    }

    private ConsumerGroupHeartbeatResponseData answer(Access access, ConsumerHeartbeatDone done) {
        return new ConsumerGroupHeartbeatResponseData()
                .setMemberId(done.memberId())
                .setMemberEpoch(done.memberEpoch())
                .setHeartbeatIntervalMs(done.heartbeatIntervalMs())
                .setAssignment(done.assignment()
                        .map(assigned -> assignment(access, assigned))
                        .orElse(null));
    }

    /**
     * Returns an assignment in Kafka's form. Topics that the member may not describe are left out; a subscribed regular
     * expression may match such topics.
     */
    private Assignment assignment(Access access, Map<UUID, Set<Integer>> partitions) {
        return new Assignment()
                .setTopicPartitions(partitions.entrySet().stream()
                        .filter(topic -> broker.image()
                                .topic(topic.getKey())
                                .map(known -> access.allowsTopic(Operation.DESCRIBE, known.name()))
                                .orElse(true))
                        .map(topic -> new ConsumerGroupHeartbeatResponseData.TopicPartitions()
                                .setTopicId(TopicIds.toKafka(topic.getKey()))
                                .setPartitions(
                                        topic.getValue().stream().sorted().toList()))
                        .toList());
    }
}
