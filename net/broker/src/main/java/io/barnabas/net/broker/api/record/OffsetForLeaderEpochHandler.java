package io.barnabas.net.broker.api.record;

import io.barnabas.log.PartitionReplica.EpochEnd;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.OffsetsTopic;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.api.HashFloodSafe;
import io.barnabas.net.broker.api.Partitions;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.offsets.OffsetsView;
import io.barnabas.net.broker.security.access.Access;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * OffsetForLeaderEpoch: returns the end offset of a leader epoch, by which a client detects that the log was truncated
 * (KIP-320).
 */
public final class OffsetForLeaderEpochHandler
        implements ApiHandler<OffsetForLeaderEpochRequestData, OffsetForLeaderEpochResponseData> {

    private final Partitions partitions;

    public OffsetForLeaderEpochHandler(ReplicaAccess broker) {
        this.partitions = new Partitions(broker);
    }

    @Override
    public CompletionStage<OffsetForLeaderEpochResponseData> handle(
            RequestContext context, OffsetForLeaderEpochRequestData request) {
        // Nodes of Kafka may ask too, and have no permissions for topics.
        Access access =
                context.access().quietly().allowsCluster(Operation.CLUSTER_ACTION) ? Access.OPEN : context.access();
        OffsetForLeaderEpochResponseData response = new OffsetForLeaderEpochResponseData();
        for (OffsetForLeaderTopic topic : request.topics()) {
            OffsetForLeaderTopicResult result = new HashFloodSafe.EpochEnds().setTopic(topic.topic());
            response.topics().add(result);
            for (OffsetForLeaderPartition partition : topic.partitions()) {
                result.partitions().add(answer(access, topic.topic(), partition));
            }
        }
        return CompletableFuture.completedFuture(response);
    }

    private EpochEndOffset answer(Access access, String topic, OffsetForLeaderPartition partition) {
        EpochEndOffset answer = new EpochEndOffset().setPartition(partition.partition());
        return switch (partitions.leader(
                access,
                Operation.DESCRIBE,
                Uuid.ZERO_UUID,
                topic,
                partition.partition(),
                partition.currentLeaderEpoch())) {
            // A replica that does not run knows no epoch, but the metadata may. The LeadershipCheck relies on this.
            case Partitions.Lookup.Not not
            when partition.currentLeaderEpoch() >= 0
                    && partition.currentLeaderEpoch() < not.leader().epoch() ->
                answer.setErrorCode(Errors.FENCED_LEADER_EPOCH.code());
            case Partitions.Lookup.Not not -> answer.setErrorCode(not.error().code());
            case Partitions.Lookup.View(OffsetsView view) ->
                partition.leaderEpoch() == OffsetsTopic.LEADER_EPOCH
                        ? answer.setLeaderEpoch(OffsetsTopic.LEADER_EPOCH)
                                .setEndOffset(view.end(partition.partition()).knownOffset())
                        : answer;
            case Partitions.Lookup.Led led -> {
                EpochEnd end = led.replica().endOf(partition.leaderEpoch());
                yield answer.setLeaderEpoch(end.leaderEpoch()).setEndOffset(end.endOffset());
            }
        };
    }
}
