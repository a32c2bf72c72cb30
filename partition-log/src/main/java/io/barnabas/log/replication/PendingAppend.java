package io.barnabas.log.replication;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.AppendRefusal;
import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.ProducerContext;
import io.barnabas.log.rules.BatchCheck;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.ProducerLedger;
import io.barnabas.log.rules.SequenceCheck;
import io.barnabas.log.rules.TransactionEnd;
import io.barnabas.log.rules.TransactionPermit;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A batch that waits to be appended to the leader's log.
 *
 * @param release run when the batch's bytes are not needed any more
 */
record PendingAppend(
        BatchCheck.Valid batch, Origin origin, Acks acks, Runnable release, CompletableFuture<AppendOutcome> outcome) {

    /** The origin of a batch, which decides what is checked. */
    sealed interface Origin {

        /** A client, whose producer sent the batch. */
        record Client(ProducerContext producer) implements Origin {}

        /** This node, which writes a transaction marker. */
        record Marker(TransactionEnd end) implements Origin {}
    }

    /** The context of the client's producer; {@link ProducerContext#NONE} for a transaction marker. */
    ProducerContext producer() {
        return origin instanceof Origin.Client(ProducerContext producer) ? producer : ProducerContext.NONE;
    }

    /**
     * Checks the batch against what its producer has written so far.
     *
     * @param permit for the transaction that the batch begins, when the coordinator has noted the partition
     */
    SequenceCheck check(ProducerLedger producers, Optional<TransactionPermit> permit, int leaderEpoch, long endOffset) {
        return switch (origin) {
            case Origin.Client client
            when client.producer().expectedLeaderEpoch().orElse(leaderEpoch) != leaderEpoch ->
                new SequenceCheck.Early("the batch was sent for a different leader epoch");
            case Origin.Client client when batch.header().isCopied() -> place(batch.header(), endOffset);
            case Origin.Client client
            when client.producer().expectedOffset().orElse(endOffset) != endOffset ->
                new SequenceCheck.OutOfOrder(
                        "the log ends at offset " + endOffset + ", but the batch was sent for a different offset");
            case Origin.Client client ->
                checkOrder(producers, permit.filter(given -> given.leaderEpoch() == leaderEpoch));
            case Origin.Marker(TransactionEnd end) -> producers.checkEnd(end);
        };
    }

    /**
     * Checks the sequence of a client's batch. Of several batches that were sent ahead, a later one must not be stored before
     * the first. Where the ledger cannot tell which is the first, the producer has to show it. An early batch is not reported
     * as out of order, which is fatal for librdkafka.
     */
    private SequenceCheck checkOrder(ProducerLedger producers, Optional<TransactionPermit> permit) {
        SequenceCheck check = producers.check(batch.header(), permit);
        boolean isEarly = switch (check) {
            case SequenceCheck.Next(boolean isSure) ->
                !isSure
                        && (producer().isEarlierBatchMissing()
                                || batch.header().baseSequence() != 0
                                        && !producer().isOldestUnanswered());
            case SequenceCheck.OutOfOrder _, SequenceCheck.NotInTransaction _ ->
                producer().isEarlierBatchMissing();
            default -> false;
        };
        return isEarly
                ? new SequenceCheck.Early("batches of producer "
                        + batch.header().producerId() + " before sequence "
                        + batch.header().baseSequence() + " may be missing; retry from the oldest unanswered batch")
                : check;
    }

    /**
     * Checks a batch that was copied from another log. It is stored at the offset that it has there, or not at all: a batch
     * that was lost on the way must not be passed over.
     */
    private static SequenceCheck place(BatchHeader copied, long endOffset) {
        if (copied.baseOffset() == endOffset) {
            return new SequenceCheck.Next(true);
        }
        return copied.nextOffset() <= endOffset
                ? new SequenceCheck.Duplicate(copied.baseOffset(), copied.lastOffset())
                : new SequenceCheck.OutOfOrder("the log ends at offset " + endOffset
                        + ", but the copied batch starts at offset " + copied.baseOffset());
    }

    /** Answers a batch that is not appended. */
    void reject(AppendOutcome answer) {
        release.run();
        outcome.complete(answer);
    }

    void refuse(AppendRefusal reason, String message) {
        reject(new AppendOutcome.Refused(reason, message));
    }
}
