package io.barnabas.net.feature.copy.link.fetch;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.AppendRefusal;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.ProducerContext;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.tasks.Callbacks;
import io.barnabas.tasks.ExpectedFailure;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The appends of the copied batches in one buffer, which have one outcome and release the buffer together. */
final class BatchAppends {

    /** Thrown for the first batch that was not stored; those behind it are refused because of it. */
    static final class RefusedException extends RuntimeException implements ExpectedFailure {

        private static final long serialVersionUID = 1L;

        private final AppendRefusal reason;

        RefusedException(AppendRefusal reason, String message) {
            super(message, null, false, false);
            this.reason = reason;
        }

        AppendRefusal reason() {
            return reason;
        }
    }

    private final Runnable released;
    private final CompletableFuture<Integer> committed = new CompletableFuture<>();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    /** Both count one more than the batches until the last one has begun. */
    private final AtomicInteger unanswered = new AtomicInteger(1);

    private final AtomicInteger unreleased = new AtomicInteger(1);
    private int records;

    private BatchAppends(Runnable released) {
        this.released = released;
    }

    /**
     * Appends the batches.
     *
     * @param released run once, when the replica needs none of the bytes any more
     * @return completes with the number of records when every batch has its outcome
     */
    static CompletableFuture<Integer> begin(
            PartitionReplica replica, ByteBuffer batches, ProducerContext context, Runnable released) {
        BatchAppends all = new BatchAppends(released);
        try {
            for (int at = batches.position(); at < batches.limit() && all.failure.get() == null; ) {
                BatchHeader header = BatchHeader.parse(batches, at);
                all.records += header.recordCount();
                all.append(replica, batches.slice(at, header.sizeInBytes()), context);
                at += header.sizeInBytes();
            }
        } catch (RuntimeException e) {
            all.failure.compareAndSet(null, e);
        }
        all.release();
        all.answer();
        return all.committed;
    }

    private void append(PartitionReplica replica, ByteBuffer batch, ProducerContext context) {
        AtomicBoolean isReleased = new AtomicBoolean();
        Runnable release = () -> {
            if (!isReleased.getAndSet(true)) {
                release();
            }
        };
        unreleased.incrementAndGet();
        CompletableFuture<AppendOutcome> appended;
        try {
            appended = replica.append(batch, PartitionReplica.Acks.MAJORITY, context, release);
        } catch (RuntimeException e) {
            release.run();
            throw e;
        }
        unanswered.incrementAndGet();
        Callbacks.whenComplete(appended, (outcome, error) -> {
            if (!(outcome instanceof AppendOutcome.Appended)) {
                failure.compareAndSet(null, error != null ? error : refusal(replica, outcome));
            }
            answer();
        });
    }

    private static RefusedException refusal(PartitionReplica replica, AppendOutcome outcome) {
        // Without the partition's name, the status shows equal refusals of many partitions as one.
        return outcome instanceof AppendOutcome.Refused refused
                ? new RefusedException(refused.reason(), refused.message().replace(replica.toString(), "the partition"))
                : new RefusedException(AppendRefusal.OUT_OF_ORDER_SEQUENCE, "the log already contains these offsets");
    }

    private void release() {
        if (unreleased.decrementAndGet() == 0) {
            released.run();
        }
    }

    private void answer() {
        if (unanswered.decrementAndGet() == 0) {
            Throwable first = failure.get();
            if (first == null) {
                committed.complete(records);
            } else {
                committed.completeExceptionally(first);
            }
        }
    }
}
