package io.barnabas.net.feature.share.api;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.group.GroupRecord.ShareProgress;
import io.barnabas.metadata.rules.group.GroupRecord.ShareRun;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse;
import io.barnabas.metadata.rules.group.GroupResponse.ShareTaken;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.field.Tags;
import io.barnabas.net.admin.report.KeyOrderCondition;
import io.barnabas.net.admin.report.ShareStates;
import io.barnabas.net.broker.KafkaErrors;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.api.group.Coordination;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.PeerRequests;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.common.kafkaclient.TopicIds;
import io.barnabas.net.feature.share.partition.SharePlace;
import io.barnabas.net.feature.share.partition.ShareSessions;
import io.barnabas.net.feature.share.partition.SharedPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData.ReadStateData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.PartitionResult;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.ReadStateResult;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.StateBatch;
import org.apache.kafka.common.protocol.Errors;

/**
 * ReadShareGroupState: reads a share group's state in partitions (KIP-932). A new leader of a partition sends its leader
 * epoch, and thereby takes over from the former leader. For a request without a leader epoch, which only looks, the
 * partition's leader adds which member holds which records, if it can be reached.
 */
public final class ReadShareGroupStateHandler
        implements ApiHandler<ReadShareGroupStateRequestData, ReadShareGroupStateResponseData> {

    private static final long NEVER_THERE = -1;
    private static final short VERSION = 0;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final PeerAccess broker;
    private final ShareSessions sessions;
    private final Coordination coordination;
    private final Executor progressReads;

    public ReadShareGroupStateHandler(
            PeerAccess broker, Coordination coordination, ShareSessions sessions, Executor progressReads) {
        this.broker = broker;
        this.sessions = sessions;
        this.coordination = coordination;
        this.progressReads = progressReads;
    }

    @Override
    public CompletionStage<ReadShareGroupStateResponseData> handle(
            RequestContext context, ReadShareGroupStateRequestData request) {
        List<CompletableFuture<ReadStateResult>> topics = request.topics().stream()
                .map(topic -> read(context, request.groupId(), topic))
                .toList();
        return Coordination.all(topics).thenApply(done -> new ReadShareGroupStateResponseData().setResults(done));
    }

    private CompletableFuture<ReadStateResult> read(RequestContext context, String group, ReadStateData data) {
        Optional<TopicInfo> topic = broker.image().topic(TopicIds.toJava(data.topicId()));
        List<CompletableFuture<PartitionResult>> partitions = data.partitions().stream()
                .map(partition -> topic.isEmpty()
                        ? CompletableFuture.completedFuture(new PartitionResult()
                                .setPartition(partition.partition())
                                .setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code()))
                        : partition.leaderEpoch() == GroupRequest.NO_LEADER
                                ? look(context, group, topic.get(), partition.partition())
                                : written(group, topic.get(), partition.partition(), partition.leaderEpoch()))
                .toList();
        return Coordination.all(partitions)
                .thenApply(
                        done -> new ReadStateResult().setTopicId(data.topicId()).setPartitions(done));
    }

    private CompletableFuture<PartitionResult> look(
            RequestContext context, String group, TopicInfo topic, int partition) {
        Optional<SharedPartition.View> here = sessions.view(new SharePlace(group, topic.id(), partition));
        if (here.isPresent()) {
            PartitionResult result = new PartitionResult()
                    .setPartition(partition)
                    .setStateEpoch(here.get().stateEpoch())
                    .setStartOffset(here.get().startOffset())
                    .setStateBatches(
                            here.get().underWay().stream().map(ShareStates::of).toList());
            return CompletableFuture.completedFuture(
                    withKeys(result, here.get().keyOrder().stream().toList(), context));
        }
        if (PeerRequests.isFromPeer(context)) {
            return CompletableFuture.completedFuture(
                    new PartitionResult().setPartition(partition).setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code()));
        }
        return askLeader(group, topic, partition)
                .thenCompose(told -> told.isPresent() && told.get().errorCode() == Errors.NONE.code()
                        ? CompletableFuture.completedFuture(
                                withKeys(told.get(), KeyOrderCondition.in(Tags.WAITING_KEYS, told.get()), context))
                        : written(group, topic, partition, GroupRequest.NO_LEADER)
                                .thenApply(ReadShareGroupStateHandler::shortened));
    }

    /** Lists only the records under way, as a leader does, if an ordered queue has overtaken some: they can be very many. */
    private static PartitionResult shortened(PartitionResult stored) {
        if (stored.stateBatches().stream()
                .anyMatch(batch -> batch.deliveryState() == ShareStates.AVAILABLE && batch.deliveryCount() == 0)) {
            stored.stateBatches().removeIf(batch -> !ShareStates.isUnderWay(batch));
        }
        return stored;
    }

    private static PartitionResult withKeys(
            PartitionResult result, List<KeyOrderCondition> keys, RequestContext context) {
        KeyOrderCondition.put(Tags.WAITING_KEYS, result, visibleTo(context.access(), keys));
        return result;
    }

    /** Returns the conditions of the topics that a user may describe, with the keys of those that the user may read. */
    public static List<KeyOrderCondition> visibleTo(Access user, List<KeyOrderCondition> conditions) {
        Access access = user.quietly();
        return conditions.stream()
                .filter(condition -> access.allowsTopic(Operation.DESCRIBE, condition.topic()))
                .map(condition -> condition.restricted(access.allowsTopic(Operation.READ, condition.topic())))
                .toList();
    }

    private CompletableFuture<Optional<PartitionResult>> askLeader(String group, TopicInfo topic, int partition) {
        int leader = broker.leaderOf(topic.id(), partition).leader();
        Optional<NodeInfo> node = broker.image().node(leader).filter(one -> leader != broker.nodeId());
        if (node.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        ReadShareGroupStateRequestData request = new ReadShareGroupStateRequestData()
                .setGroupId(group)
                .setTopics(List.of(new ReadStateData()
                        .setTopicId(TopicIds.toKafka(topic.id()))
                        .setPartitions(List.of(new ReadShareGroupStateRequestData.PartitionData()
                                .setPartition(partition)
                                .setLeaderEpoch(GroupRequest.NO_LEADER)))));
        return broker.peers()
                .ask(node.get(), VERSION, request, TIMEOUT)
                .thenApply(answer -> Optional.of(((ReadShareGroupStateResponseData) answer)
                        .results()
                        .getFirst()
                        .partitions()
                        .getFirst()))
                .exceptionally(error -> Optional.empty());
    }

    private CompletableFuture<PartitionResult> written(String group, TopicInfo topic, int partition, int leaderEpoch) {
        return coordination
                .ask(
                        new GroupRequest.TakeShare(group, topic.id(), topic.name(), partition, leaderEpoch),
                        response -> response)
                .thenApplyAsync(
                        response -> response instanceof GroupResponse.Failed failed
                                ? new PartitionResult()
                                        .setPartition(partition)
                                        .setErrorCode(
                                                KafkaErrors.of(failed.error()).code())
                                        .setErrorMessage(failed.message())
                                : result(partition, (ShareTaken) response),
                        progressReads);
    }

    private static PartitionResult result(int partition, ShareTaken taken) {
        Optional<ShareProgress> progress = taken.progress();
        long startOffset = progress.map(ShareProgress::startOffset).orElse(NEVER_THERE);
        List<StateBatch> batches = new ArrayList<>();
        long first = startOffset;
        for (ShareRun run : progress.map(ShareProgress::runs).orElse(List.of())) {
            batches.add(new StateBatch()
                    .setFirstOffset(first)
                    .setLastOffset(first + run.length() - 1)
                    .setDeliveryState(run.done() ? ShareStates.ACKNOWLEDGED : ShareStates.AVAILABLE)
                    .setDeliveryCount((short) run.deliveries()));
            first += run.length();
        }
        return new PartitionResult()
                .setPartition(partition)
                .setStateEpoch(taken.stateEpoch())
                .setStartOffset(startOffset)
                .setStateBatches(batches);
    }
}
