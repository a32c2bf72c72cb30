package io.barnabas.net.feature.share.partition;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionReplica.Registration;
import io.barnabas.log.ReadOutcome;
import io.barnabas.tasks.Callbacks;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log for a {@link SharedPartition} without waiting for the disk or the remote storage. A read that cannot be
 * answered at once goes on in the background, and its result is kept for the next call. Guarded by the partition's lock.
 */
final class ShareReader {

    private final PartitionReplica replica;
    private final Runnable onReady;

    /** The read that was not answered at once. */
    private @Nullable Started started;
    /** Completes when another call of {@link #read} is worthwhile. */
    private CompletableFuture<?> progress = CompletableFuture.completedFuture(null);

    private @Nullable Registration loading;

    private record Started(long offset, IsolationLevel isolation, CompletableFuture<ReadOutcome> outcome) {}

    /** @param onReady called on another thread when the reader has stopped {@link #isWaiting waiting} */
    ShareReader(PartitionReplica replica, Runnable onReady) {
        this.replica = replica;
        this.onReady = onReady;
    }

    boolean isWaiting() {
        return !progress.isDone();
    }

    /**
     * Returns at least one batch from an offset on; empty when the reader is {@link #isWaiting waiting}. The records may exceed
     * {@code maxBytes} when they were read for an earlier call.
     */
    Optional<ReadOutcome> read(long offset, int maxBytes, IsolationLevel isolation) {
        if (isWaiting()) {
            return Optional.empty();
        }
        Started read = started;
        if (read == null || read.offset() != offset || read.isolation() != isolation) {
            close();
            read = new Started(offset, isolation, replica.readAsync(offset, maxBytes, true, isolation));
        }
        if (!read.outcome().isDone()) {
            started = read;
            return await(read.outcome());
        }
        started = null;
        ReadOutcome outcome = read.outcome().join();
        if (outcome instanceof ReadOutcome.Loading) {
            CompletableFuture<Void> loaded = new CompletableFuture<>();
            loading = replica.whenAbove(offset, isolation, () -> loaded.complete(null));
            return await(loaded);
        }
        return Optional.of(outcome);
    }

    private Optional<ReadOutcome> await(CompletableFuture<?> event) {
        progress = event;
        // On another thread, so that the log does not wait for a fetch that holds the partition's lock.
        Callbacks.whenCompleteAsync(event, (done, error) -> onReady.run());
        return Optional.empty();
    }

    /** Gives up the read that was started, and releases its records. */
    void close() {
        if (started != null) {
            Callbacks.watch(started.outcome().thenAccept(outcome -> {
                if (outcome instanceof ReadOutcome.Records unused) {
                    unused.records().release();
                }
            }));
            started = null;
        }
        if (loading != null) {
            loading.close();
            loading = null;
        }
    }
}
