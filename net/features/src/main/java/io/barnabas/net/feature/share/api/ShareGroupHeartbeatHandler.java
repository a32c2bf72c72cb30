package io.barnabas.net.feature.share.api;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse.ShareHeartbeatDone;
import io.barnabas.net.broker.KafkaErrors;
import io.barnabas.net.broker.api.group.Coordination;
import io.barnabas.net.broker.api.group.JoinGroupHandler;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.common.kafkaclient.TopicIds;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData.Assignment;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.Errors;

/**
 * ShareGroupHeartbeat: the one request by which a member joins a share group, stays in it, gets its assignment and leaves
 * (KIP-932).
 */
public final class ShareGroupHeartbeatHandler
        implements ApiHandler<ShareGroupHeartbeatRequestData, ShareGroupHeartbeatResponseData> {

    private final Coordination coordination;

    public ShareGroupHeartbeatHandler(Coordination coordination) {
        this.coordination = coordination;
    }

    @Override
    public CompletionStage<ShareGroupHeartbeatResponseData> handle(
            RequestContext context, ShareGroupHeartbeatRequestData request) {
        if (request.groupId().isBlank() || request.memberId().isEmpty()) {
            return refuse(Errors.INVALID_REQUEST, "a member needs a group id and a member id that it has generated");
        }
        List<String> topics = request.subscribedTopicNames();
        if (topics != null
                && !topics.stream().allMatch(topic -> context.access().allowsTopic(Operation.DESCRIBE, topic))) {
            return refuse(
                    Errors.TOPIC_AUTHORIZATION_FAILED, "the member subscribes to topics that it may not describe");
        }
        GroupRequest heartbeat = new GroupRequest.ShareHeartbeat(
                request.groupId(),
                request.memberId(),
                request.memberEpoch(),
                Coordination.present(request.rackId()),
                context.clientId() == null ? "" : context.clientId(),
                JoinGroupHandler.clientHost(context),
                Optional.ofNullable(topics).map(TreeSet::new));
        return coordination.ask(
                heartbeat,
                ShareHeartbeatDone.class,
                ShareGroupHeartbeatHandler::answer,
                failed -> new ShareGroupHeartbeatResponseData()
                        .setErrorCode(KafkaErrors.of(failed.error()).code())
                        .setErrorMessage(failed.message()));
    }

    private static CompletionStage<ShareGroupHeartbeatResponseData> refuse(Errors error, String why) {
        return CompletableFuture.completedFuture(
                new ShareGroupHeartbeatResponseData().setErrorCode(error.code()).setErrorMessage(why));
    }

    private static ShareGroupHeartbeatResponseData answer(ShareHeartbeatDone done) {
        return new ShareGroupHeartbeatResponseData()
                .setMemberId(done.memberId())
                .setMemberEpoch(done.memberEpoch())
                .setHeartbeatIntervalMs(done.heartbeatIntervalMs())
                .setAssignment(done.assignment()
                        .map(ShareGroupHeartbeatHandler::assignment)
                        .orElse(null));
    }

    private static Assignment assignment(Map<UUID, Set<Integer>> partitions) {
        return new Assignment()
                .setTopicPartitions(partitions.entrySet().stream()
                        .map(topic -> new TopicPartitions()
                                .setTopicId(TopicIds.toKafka(topic.getKey()))
                                .setPartitions(
                                        topic.getValue().stream().sorted().toList()))
                        .toList());
    }
}
