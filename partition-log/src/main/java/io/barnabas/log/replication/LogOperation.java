package io.barnabas.log.replication;

import io.barnabas.log.AbortedTransaction;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A change of a replica's log files. {@link ReplicaLog} gathers them, and a disk thread carries them out in order. */
sealed interface LogOperation {

    /** Appends a batch. */
    record Write(LogBatch batch) implements LogOperation {}

    /** Removes all records from an offset on. */
    record Truncate(long endOffset, CompletableFuture<Void> done) implements LogOperation {}

    /** Removes all records; the log goes on where a snapshot of its producers ends. */
    record Reset(ProducerSnapshot beginning, CompletableFuture<Void> done) implements LogOperation {}

    /**
     * Raises the log start offset.
     *
     * @param beginning a snapshot of the producers at that offset. It is present if segments are deleted, because their
     *     producer state could not be rebuilt after a crash
     */
    record Trim(long startOffset, Optional<ProducerSnapshot> beginning) implements LogOperation {}

    /** Adds a transaction to the index of aborted ones. */
    record Abort(AbortedTransaction transaction, long laterBeginFrom) implements LogOperation {}

    /** Writes a snapshot of the producers. */
    record WriteSnapshot(ProducerSnapshot snapshot) implements LogOperation {}
}
