package io.barnabas.net.broker.transaction;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.AppendRefusal;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.log.rules.TransactionEnd;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.image.KeptTopics;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.transaction.TransactionPartition;
import io.barnabas.net.proto.EndedTransactionMessage;
import io.barnabas.net.proto.MarkersAnswer;
import io.barnabas.net.proto.MarkersQuestion;
import io.barnabas.net.proto.UntoldMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Writes transaction markers to the partitions that this node leads, as transaction coordinators ask for them. */
public final class LedPartitions {

    private final MetadataQuorum quorum;
    private final PartitionHost host;

    public LedPartitions(MetadataQuorum quorum, PartitionHost host) {
        this.quorum = quorum;
        this.host = host;
    }

    /** Writes the markers; the answer names the partitions for which the coordinator has to try again. Never fails. */
    CompletableFuture<MarkersAnswer> end(MarkersQuestion markers) {
        List<CompletableFuture<UntoldMessage>> ends =
                markers.getTransactionsList().stream().map(this::end).toList();
        return CompletableFuture.allOf(ends.toArray(CompletableFuture[]::new))
                .thenApply(done -> MarkersAnswer.newBuilder()
                        .addAllTransactions(
                                ends.stream().map(CompletableFuture::join).toList())
                        .build());
    }

    private CompletableFuture<UntoldMessage> end(EndedTransactionMessage ended) {
        Set<TransactionPartition> untold = ConcurrentHashMap.newKeySet();
        List<CompletableFuture<?>> ends = new ArrayList<>();
        // A former coordinator's request may arrive late, when the producer's next transaction is open already.
        boolean isCoordinator =
                quorum.image().coordinators().get(ended.getShard()).epoch() <= ended.getCoordinatorEpoch();
        for (TransactionPartition partition : PeerRpcCodec.partitions(ended.getTopicsList())) {
            Optional<PartitionReplica> replica = isCoordinator
                    ? host.replica(PartitionIds.of(partition.topicId(), partition.partition()))
                    : Optional.empty();
            if (replica.isEmpty()) {
                untold.add(partition);
            } else {
                ends.add(replica.get().endTransaction(toEnd(ended)).thenAccept(outcome -> {
                    if (!isTold(outcome)) {
                        untold.add(partition);
                    }
                }));
            }
        }
        return CompletableFuture.allOf(ends.toArray(CompletableFuture[]::new))
                .thenApply(done -> UntoldMessage.newBuilder()
                        .addAllTopics(PeerRpcCodec.partitions(untold))
                        .build());
    }

    /** Writes a marker that was stored while its topic was deleted; completes with whether the transaction has ended. */
    public static CompletableFuture<Boolean> end(PartitionReplica leader, KeptTopics.Marker marker) {
        return leader.endTransaction(new TransactionEnd(
                        marker.producerId(),
                        marker.producerEpoch(),
                        marker.committed(),
                        marker.number(),
                        marker.isEpochNew() ? TransactionEnd.ToldBy.EPOCH : TransactionEnd.ToldBy.NUMBER))
                .thenApply(LedPartitions::isTold);
    }

    private static TransactionEnd toEnd(EndedTransactionMessage ended) {
        return new TransactionEnd(
                ended.getProducerId(),
                (short) ended.getProducerEpoch(),
                ended.getCommitted(),
                ended.getNumber(),
                ended.getEpochIsNew() ? TransactionEnd.ToldBy.EPOCH : TransactionEnd.ToldBy.NUMBER);
    }

    private static boolean isTold(AppendOutcome outcome) {
        return switch (outcome) {
            case AppendOutcome.Appended appended -> true;
            case AppendOutcome.Duplicate twin -> true;
            // The producer has begun a later transaction here, so this one has ended.
            case AppendOutcome.Refused refused -> refused.reason() == AppendRefusal.INVALID_PRODUCER_EPOCH;
        };
    }
}
