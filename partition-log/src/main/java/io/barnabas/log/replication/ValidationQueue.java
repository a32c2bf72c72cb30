package io.barnabas.log.replication;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.RecordValidator;
import io.barnabas.log.rules.BatchCheck;
import io.barnabas.log.rules.BatchRules;
import io.barnabas.log.rules.BatchValidator;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.tasks.Callbacks;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/**
 * Checks the batches that are sent to one partition, in the order in which they came. Most are checked on the calling
 * thread, which is a network thread: uncompressed batches, and small ones that decompress to little. The others go to the {@link
 * ValidationThreads} one after the other, and later ones wait behind them: a producer's batches must reach the log in the order
 * of their sequences. They also wait behind a batch whose {@link RecordValidator} has to look something up.
 */
final class ValidationQueue {

    /** The size above which a compressed batch is not checked on the calling thread. */
    private static final int SMALL = 64 << 10;

    /** How many times its size a batch may decompress to on the calling thread, before {@link #CALLER_EXTRA}. */
    private static final int CALLER_RATIO = 16;

    private static final int CALLER_EXTRA = 16 << 10;

    /** The most bytes that an ordinary batch decompresses to, unless it is a large one. */
    private static final long ORDINARY = 16L << 20;

    private static final int ORDINARY_RATIO = 8;

    private final ValidationThreads threads;
    private final DecompressionBudget decompression;
    private final LongSupplier clockMs;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private boolean working;

    ValidationQueue(ValidationThreads threads, DecompressionBudget decompression, LongSupplier clockMs) {
        this.threads = threads;
        this.decompression = decompression;
        this.clockMs = clockMs;
    }

    /** A batch that waits for its turn. */
    private record Waiting(
            BatchCheck.Valid framed,
            LogConfig config,
            RecordValidator validator,
            Function<BatchCheck.Valid, CompletableFuture<AppendOutcome>> append,
            CompletableFuture<AppendOutcome> outcome) {}

    /**
     * Checks a batch and passes it on, or refuses it. A fault of the node fails the future, so that the caller releases the batch.
     *
     * @param batch stays unchanged until the future completes
     * @param append appends the batch as it is to be stored
     */
    CompletableFuture<AppendOutcome> submit(
            ByteBuffer batch,
            LogConfig config,
            RecordValidator validator,
            Function<BatchCheck.Valid, CompletableFuture<AppendOutcome>> append) {
        try {
            return validateOrEnqueue(batch, config, validator, append);
        } catch (RuntimeException | Error e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<AppendOutcome> validateOrEnqueue(
            ByteBuffer batch,
            LogConfig config,
            RecordValidator validator,
            Function<BatchCheck.Valid, CompletableFuture<AppendOutcome>> append) {
        switch (BatchRules.check(batch, config.maxMessageBytes())) {
            case BatchCheck.Invalid invalid -> {
                return CompletableFuture.completedFuture(Refusals.of(invalid));
            }
            case BatchCheck.Valid framed -> {
                Optional<BatchCheck> result = isWorking() ? Optional.empty() : validateNow(framed, config, validator);
                if (result.isPresent() && isDecided(result.get(), validator)) {
                    return appendOrRefuse(result.get(), append);
                }
                Waiting late = new Waiting(framed, config, validator, append, new CompletableFuture<>());
                enqueue(late);
                return late.outcome();
            }
        }
    }

    private static CompletableFuture<AppendOutcome> appendOrRefuse(
            BatchCheck result, Function<BatchCheck.Valid, CompletableFuture<AppendOutcome>> append) {
        return switch (result) {
            case BatchCheck.Valid valid -> append.apply(valid);
            case BatchCheck.Invalid invalid -> CompletableFuture.completedFuture(Refusals.of(invalid));
        };
    }

    private static boolean isDecided(BatchCheck result, RecordValidator validator) {
        return result instanceof BatchCheck.Invalid || validator.isAccepted();
    }

    private boolean isWorking() {
        synchronized (waiting) {
            return working;
        }
    }

    private Optional<BatchCheck> validateNow(BatchCheck.Valid framed, LogConfig config, RecordValidator validator) {
        if (BatchValidator.needsRecompression(framed.header(), config)) {
            return Optional.empty();
        }
        if (!framed.header().isCompressed()) {
            return tryValidate(framed, config, validator, Long.MAX_VALUE, BufferSupplier.NO_CACHING);
        }
        int size = framed.header().sizeInBytes();
        if (size > SMALL) {
            return Optional.empty();
        }
        try {
            Optional<DecompressionBudget.Loan> loan = decompression.tryBorrow(BatchValidator.memory(framed, config));
            if (loan.isEmpty()) {
                return Optional.empty();
            }
            try (DecompressionBudget.Loan buffers = loan.get()) {
                return tryValidate(framed, config, validator, (long) CALLER_RATIO * size + CALLER_EXTRA, buffers);
            }
        } catch (UnreadableRecordsException e) {
            return Optional.of(unreadable(e));
        }
    }

    private Optional<BatchCheck> tryValidate(
            BatchCheck.Valid framed,
            LogConfig config,
            RecordValidator validator,
            long decompressedBytes,
            BufferSupplier buffers) {
        return BatchValidator.tryValidate(
                framed,
                config,
                validator.appendTimeMs(clockMs.getAsLong()),
                new RecordStream.Limits(decompressedBytes, buffers),
                validator);
    }

    private static BatchCheck unreadable(UnreadableRecordsException e) {
        return new BatchCheck.Invalid(BatchCheck.Reason.INVALID, e.getMessage());
    }

    private void enqueue(Waiting late) {
        synchronized (waiting) {
            waiting.add(late);
            if (working) {
                return;
            }
            working = true;
        }
        run(firstAttempt(late));
    }

    /** An attempt to check the first batch that waits. */
    private record Attempt(Executor on, long decompressedBytes) {}

    private Attempt firstAttempt(Waiting first) {
        int size = first.framed().header().sizeInBytes();
        return new Attempt(threads.ordinary(), Math.max(ORDINARY, (long) ORDINARY_RATIO * size));
    }

    private void run(Attempt attempt) {
        attempt.on().execute(() -> work(attempt));
    }

    /**
     * Checks the first batch that waits, and answers it. No failure gets out: the batches behind it must get their turn.
     */
    private void work(Attempt attempt) {
        Waiting first;
        synchronized (waiting) {
            first = waiting.element();
        }
        CompletableFuture<CompletableFuture<AppendOutcome>> passed;
        try {
            Optional<BatchCheck> result = validateQueued(first, attempt.decompressedBytes());
            if (result.isEmpty()) {
                run(new Attempt(threads.lengthy(), Long.MAX_VALUE));
                return;
            }
            passed = (isDecided(result.get(), first.validator()) ? RecordValidator.NONE : first.validator())
                    .verdict()
                    .thenApply(
                            refusal -> refusal.<CompletableFuture<AppendOutcome>>map(CompletableFuture::completedFuture)
                                    .orElseGet(() -> appendOrRefuse(result.get(), first.append())));
        } catch (InterruptedIOException | RuntimeException | Error e) {
            passed = CompletableFuture.failedFuture(e);
        }
        // A refusal is known to the producer's context before the next batch is looked at.
        Callbacks.whenComplete(passed, (append, failure) -> {
            CompletableFuture<AppendOutcome> appended =
                    failure == null ? append : CompletableFuture.failedFuture(failure);
            Callbacks.whenComplete(appended, (outcome, error) -> {
                if (error == null) {
                    first.outcome().complete(outcome);
                } else {
                    first.outcome().completeExceptionally(error);
                }
            });
            next();
        });
    }

    /** Goes on with the next batch, in a new attempt, so that other partitions have their turn. */
    private void next() {
        Waiting next;
        synchronized (waiting) {
            waiting.remove();
            next = waiting.peek();
            working = next != null;
        }
        if (next != null) {
            run(firstAttempt(next));
        }
    }

    private Optional<BatchCheck> validateQueued(Waiting late, long decompressedBytes) throws InterruptedIOException {
        try {
            decompression.check(
                    RecordStream.memory(late.framed().bytes(), late.framed().header()));
            try (DecompressionBudget.Loan buffers =
                    decompression.borrow(BatchValidator.memory(late.framed(), late.config()))) {
                return tryValidate(late.framed(), late.config(), late.validator(), decompressedBytes, buffers);
            }
        } catch (UnreadableRecordsException e) {
            return Optional.of(unreadable(e));
        }
    }
}
