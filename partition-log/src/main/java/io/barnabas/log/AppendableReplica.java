package io.barnabas.log;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.rules.TransactionEnd;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The methods of a {@link PartitionReplica} that change its log, on the leader. None waits for the disk or the network.
 */
public interface AppendableReplica {

    /**
     * Appends one record batch (magic 2), on the leader. The bytes from position to limit must be one whole batch and stay
     * unchanged.
     *
     * @param producer is asked before the first batch of a transaction is stored; the producer's later batches wait behind
     *     it
     * @param release run when their memory need not be counted, which may be long after the future has completed; may be
     *     run more than once, and on any thread
     * @return completes as {@code acks} asks; never exceptionally: a failure is an {@link AppendOutcome.Refused}
     */
    CompletableFuture<AppendOutcome> append(
            ByteBuffer batch, Acks acks, ProducerContext producer, RecordValidator validator, Runnable release);

    /** Appends a batch whose records need no validation. */
    default CompletableFuture<AppendOutcome> append(
            ByteBuffer batch, Acks acks, ProducerContext producer, Runnable release) {
        return append(batch, acks, producer, RecordValidator.NONE, release);
    }

    /** Appends a batch that belongs to no transaction and whose memory is not counted. */
    default CompletableFuture<AppendOutcome> append(ByteBuffer batch, Acks acks) {
        return append(batch, acks, ProducerContext.NONE, () -> {});
    }

    /**
     * Ends a producer's transaction in this partition by a transaction marker, unless that was done before. On the leader
     * only.
     *
     * @return completes when the marker is committed; never exceptionally
     */
    CompletableFuture<AppendOutcome> endTransaction(TransactionEnd end);

    /**
     * Why appends that a majority has stored are not answered yet; empty when none waits for more replicas than a majority.
     */
    Optional<String> insyncDelay();

    /** Given to {@link #trimTo}: deletes all committed records. */
    long HIGH_WATERMARK = -1;

    /**
     * Deletes the records below an offset on every replica (DeleteRecords, KIP-107). On the leader only.
     *
     * @param offset the new log start offset, or {@link #HIGH_WATERMARK}
     * @return never completes exceptionally
     */
    CompletableFuture<TrimOutcome> trimTo(long offset);

    /**
     * Finds the greatest offset, not above {@code forkOffset}, at which the metadata may truncate this log. On the leader of a
     * log that {@linkplain PartitionReplica#isCopy takes no records of clients} only. Changes nothing.
     *
     * @return never completes exceptionally
     */
    CompletableFuture<TruncationPoint> truncationPoint(long forkOffset);
}
