package io.barnabas.net.broker.api.record;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.AppendRefusal;
import io.barnabas.log.PartitionReplica;
import io.barnabas.tasks.Callbacks;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The appends of one Produce request that have no outcome yet: one counter for all of them, and one timer for the request's
 * {@code timeout.ms}.
 */
final class PendingProduce {

    private static final Logger LOG = LoggerFactory.getLogger(PendingProduce.class);

    private final long timeoutMs;
    private final List<Append> appends = new ArrayList<>();
    /** The appends without an outcome, and one more until {@link #whenAnswered}. */
    private final AtomicInteger open = new AtomicInteger(1);

    private final CompletableFuture<Void> answered = new CompletableFuture<>();
    private volatile @Nullable ScheduledFuture<?> expiry;

    PendingProduce(int timeoutMs) {
        this.timeoutMs = Math.max(1, timeoutMs);
    }

    /** One append, which gets the replica's outcome or a timeout, whichever comes first. */
    final class Append {

        private final PartitionReplica replica;
        private final Consumer<AppendOutcome> answer;
        private final AtomicBoolean isAnswered = new AtomicBoolean();

        private Append(PartitionReplica replica, Consumer<AppendOutcome> answer) {
            this.replica = replica;
            this.answer = answer;
        }

        /** Sets the outcome, unless there is one. May be called by any thread. */
        void end(AppendOutcome outcome) {
            if (isAnswered.getAndSet(true)) {
                return;
            }
            try {
                answer.accept(outcome);
            } catch (RuntimeException e) {
                answered.completeExceptionally(e);
            }
            countDown();
        }
    }

    /** Whether no append was added yet. */
    boolean isEmpty() {
        return appends.isEmpty();
    }

    /** Adds an append; {@code answer} is given its outcome once, and writes it into the response. */
    Append add(PartitionReplica replica, Consumer<AppendOutcome> answer) {
        Append append = new Append(replica, answer);
        appends.add(append);
        open.incrementAndGet();
        return append;
    }

    /** Delays the response until a step has ended that an append's answer has begun. */
    void alsoAwait(CompletableFuture<?> step) {
        open.incrementAndGet();
        Callbacks.whenComplete(step, (done, error) -> countDown());
    }

    /** Starts the timer, after the last append was added; completes when all have their outcome. */
    CompletableFuture<Void> whenAnswered(EventLoop timer) {
        try {
            if (open.get() > 1) {
                expiry = timer.schedule(this::expire, timeoutMs, TimeUnit.MILLISECONDS);
            }
        } catch (RejectedExecutionException e) {
            LOG.debug("the node stops; an append has no deadline any more", e);
        }
        countDown();
        return answered;
    }

    private void countDown() {
        if (open.decrementAndGet() == 0) {
            ScheduledFuture<?> timer = expiry;
            if (timer != null) {
                timer.cancel(false);
            }
            answered.complete(null);
        }
    }

    private void expire() {
        for (Append late : appends) {
            if (!late.isAnswered.get()) {
                String reason = late.replica.insyncDelay().orElse("no majority of the replicas responded");
                late.end(new AppendOutcome.Refused(
                        AppendRefusal.TIMED_OUT, "not acknowledged within " + timeoutMs + " ms: " + reason));
            }
        }
    }
}
