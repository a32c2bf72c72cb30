package io.barnabas.net.feature.share.api;

import io.barnabas.log.PartitionReplica.Leadership;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.api.HashFloodSafe;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.common.kafkaclient.TopicIds;
import io.barnabas.net.feature.share.partition.ShareSession;
import io.barnabas.net.feature.share.partition.ShareSession.Wanted;
import io.barnabas.net.feature.share.partition.ShareSessions;
import io.barnabas.net.feature.share.partition.ShareSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.LeaderIdAndEpoch;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.PartitionData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.ShareAcknowledgeTopicResponse;
import org.apache.kafka.common.protocol.Errors;

/** ShareAcknowledge: receives a member's acknowledgements of records, without fetching more. */
public final class ShareAcknowledgeHandler
        implements ApiHandler<ShareAcknowledgeRequestData, ShareAcknowledgeResponseData> {

    private final ReplicaAccess broker;
    private final ShareSessions sessions;
    private final SharedLeaders leaders;

    public ShareAcknowledgeHandler(ReplicaAccess broker, ShareSessions sessions) {
        this.broker = broker;
        this.sessions = sessions;
        this.leaders = new SharedLeaders(broker);
    }

    @Override
    public CompletionStage<ShareAcknowledgeResponseData> handle(
            RequestContext context, ShareAcknowledgeRequestData request) {
        return switch (sessions.next(request.groupId(), request.memberId(), request.shareSessionEpoch())) {
            case ShareSessions.Turn.Refused refused ->
                CompletableFuture.completedFuture(new ShareAcknowledgeResponseData()
                        .setErrorCode(refused.error().code()));
            case ShareSessions.Turn.Next next -> acknowledge(context, request, next.session());
        };
    }

    private CompletableFuture<ShareAcknowledgeResponseData> acknowledge(
            RequestContext context, ShareAcknowledgeRequestData request, ShareSession session) {
        List<CompletableFuture<SharedLeaders.Outcome>> outcomes = new ArrayList<>();
        for (AcknowledgeTopic topic : request.topics()) {
            for (AcknowledgePartition partition : topic.partitions()) {
                Acknowledgements said = new Acknowledgements();
                partition
                        .acknowledgementBatches()
                        .forEach(batch -> said.add(
                                batch.firstOffset(),
                                batch.lastOffset(),
                                batch.acknowledgeTypes(),
                                request.isRenewAck()));
                Wanted wanted = new Wanted(TopicIds.toJava(topic.topicId()), partition.partitionIndex());
                outcomes.add(leaders.acknowledge(context, session, wanted, said));
            }
        }
        return CompletableFuture.allOf(outcomes.toArray(CompletableFuture[]::new))
                .thenApply(done -> {
                    if (request.shareSessionEpoch() == ShareSessions.FINAL_EPOCH) {
                        sessions.end(request.groupId(), session);
                    }
                    ShareAcknowledgeResponseData response = new ShareAcknowledgeResponseData()
                            .setAcquisitionLockTimeoutMs((int) ShareSettings.of(broker, request.groupId())
                                    .limits()
                                    .lockMs());
                    SortedMap<Wanted, SharedLeaders.Outcome> all = new TreeMap<>();
                    outcomes.forEach(outcome -> all.put(outcome.join().partition(), outcome.join()));
                    ShareAcknowledgeTopicResponse topic = new ShareAcknowledgeTopicResponse();
                    for (SharedLeaders.Outcome outcome : all.values()) {
                        Uuid topicId = TopicIds.toKafka(outcome.partition().topicId());
                        if (!topic.topicId().equals(topicId)) {
                            topic = new HashFloodSafe.AcknowledgedTopic().setTopicId(topicId);
                            response.responses().add(topic);
                        }
                        topic.partitions().add(partition(outcome));
                    }
                    return response;
                });
    }

    private static PartitionData partition(SharedLeaders.Outcome outcome) {
        return new PartitionData()
                .setPartitionIndex(outcome.partition().partition())
                .setErrorCode(outcome.error().code())
                .setErrorMessage(
                        outcome.error() == Errors.NONE ? null : outcome.error().message())
                .setCurrentLeader(
                        outcome.leader().map(ShareAcknowledgeHandler::leader).orElseGet(LeaderIdAndEpoch::new));
    }

    private static LeaderIdAndEpoch leader(Leadership leader) {
        return new LeaderIdAndEpoch().setLeaderId(leader.leader()).setLeaderEpoch(leader.epoch());
    }
}
