package io.barnabas.net.broker.api.record;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.ProducerContext;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.metadata.rules.transaction.Producer;
import io.barnabas.metadata.rules.transaction.TransactionPartition;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A batch of an idempotent producer on its way to the partition's leader on this node.
 *
 * @param isAnnounced whether the client itself has added the partition to the transaction at the coordinator, as older
 *     clients do
 * @param answer the batch's part of the response
 * @param eventLoop the event loop of the producer's connection
 */
record SentBatch(
        TransactionVerifier entrance,
        TurnedAwayBatches turnedAway,
        TurnedAwayBatches.Writer writer,
        BatchHeader header,
        TransactionPartition partition,
        @Nullable String transactionalId,
        boolean isAnnounced,
        PartitionProduceResponse answer,
        Executor eventLoop)
        implements ProducerContext {

    @Override
    public CompletableFuture<Optional<AppendOutcome.Refused>> enterTransaction() {
        return transactionalId == null
                ? NONE.enterTransaction()
                : entrance.enter(
                        transactionalId,
                        new Producer(header.producerId(), header.producerEpoch()),
                        partition,
                        isAnnounced,
                        eventLoop);
    }

    @Override
    public boolean isEarlierBatchMissing() {
        return turnedAway.isEarlierMissing(writer, header.baseSequence());
    }

    @Override
    public boolean isOldestUnanswered() {
        // A batch whose request has timed out while it waited is among the refused ones, but is not a retry.
        return turnedAway.isOldest(writer, header.baseSequence()) && answer.errorCode() == Errors.NONE.code();
    }
}
