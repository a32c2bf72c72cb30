package io.barnabas.net.broker.api.transaction;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.rules.TransactionEnd;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.net.broker.KafkaErrors;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.api.Partitions;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.common.rules.DifferingReplicas;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerPartitionResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerTopicResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * WriteTxnMarkers: lets administrators end a transaction in a partition when its coordinator no longer does (KIP-664).
 * Coordinators here send their transaction markers in another way.
 */
public final class WriteTxnMarkersHandler
        implements ApiHandler<WriteTxnMarkersRequestData, WriteTxnMarkersResponseData> {

    /** The version of transactions in which each has an epoch of its own (KIP-890). */
    private static final int TRANSACTIONS_WITH_EPOCHS = 2;

    private final ReplicaAccess broker;
    private final Partitions partitions;

    public WriteTxnMarkersHandler(ReplicaAccess broker) {
        this.broker = broker;
        this.partitions = new Partitions(broker);
    }

    @Override
    public CompletionStage<WriteTxnMarkersResponseData> handle(
            RequestContext context, WriteTxnMarkersRequestData request) {
        WriteTxnMarkersResponseData response = new WriteTxnMarkersResponseData();
        List<CompletableFuture<?>> ends = new ArrayList<>();
        for (WritableTxnMarker marker : request.markers()) {
            WritableTxnMarkerResult result = new WritableTxnMarkerResult().setProducerId(marker.producerId());
            response.markers().add(result);
            TransactionEnd end = new TransactionEnd(
                    marker.producerId(),
                    marker.producerEpoch(),
                    marker.transactionResult(),
                    marker.coordinatorEpoch(),
                    marker.transactionVersion() >= TRANSACTIONS_WITH_EPOCHS
                            ? TransactionEnd.ToldBy.EPOCH
                            : TransactionEnd.ToldBy.NOTHING);
            for (WritableTxnMarkerTopic topic : marker.topics()) {
                WritableTxnMarkerTopicResult answers = new WritableTxnMarkerTopicResult().setName(topic.name());
                result.topics().add(answers);
                for (int partition : topic.partitionIndexes()) {
                    WritableTxnMarkerPartitionResult answer =
                            new WritableTxnMarkerPartitionResult().setPartitionIndex(partition);
                    answers.partitions().add(answer);
                    ends.add(end(topic.name(), partition, end).thenAccept(error -> answer.setErrorCode(error.code())));
                }
            }
        }
        return CompletableFuture.allOf(ends.toArray(CompletableFuture[]::new)).thenApply(done -> response);
    }

    private CompletableFuture<Errors> end(String topic, int partition, TransactionEnd end) {
        return switch (partitions.leader(Access.OPEN, Operation.WRITE, Uuid.ZERO_UUID, topic, partition, -1)) {
            case Partitions.Lookup.Not not -> CompletableFuture.completedFuture(not.error());
            case Partitions.Lookup.View _ -> CompletableFuture.completedFuture(Errors.INVALID_TOPIC_EXCEPTION);
            // The leader may only have missed the marker of a transaction that has committed.
            case Partitions.Lookup.Led led
            when DifferingReplicas.of(broker.image(), led.replica().partitionId())
                    .isPresent() -> CompletableFuture.completedFuture(Errors.POLICY_VIOLATION);
            case Partitions.Lookup.Led led ->
                led.replica()
                        .endTransaction(end)
                        .thenApply(outcome -> outcome instanceof AppendOutcome.Refused refused
                                ? KafkaErrors.of(refused.reason())
                                : Errors.NONE);
        };
    }
}
