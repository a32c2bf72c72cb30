package io.barnabas.log.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.AppendRefusal;
import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.MemoryShare;
import io.barnabas.log.RecordValidator;
import io.barnabas.log.rules.BatchCheck;
import io.barnabas.log.rules.Batches;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.RecordStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.record.internal.CompressionType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ValidationQueueTest {

    private static final LogConfig AS_SENT = LogConfig.DEFAULT;
    private static final LogConfig GZIP = AS_SENT.with(new LogConfig.Compression("gzip", -1, 9, 3));

    private final Deque<Runnable> worker = new ArrayDeque<>();
    private final List<Integer> appended = new ArrayList<>();
    private final Deque<Runnable> lengthy = new ArrayDeque<>();
    private final MemoryShare memory = new MemoryShare("unpacking records", 64 << 20);
    private final ValidationQueue queue = new ValidationQueue(
            new ValidationThreads(worker::add, lengthy::add), new DecompressionBudget(memory), () -> 5_000);

    private CompletableFuture<AppendOutcome> take(LogConfig config, ByteBuffer batch) {
        return queue.submit(batch, config, RecordValidator.NONE, this::append);
    }

    private CompletableFuture<AppendOutcome> append(BatchCheck.Valid valid) {
        int records = valid.header().recordCount();
        if (records == 7) {
            throw new IllegalStateException("seven");
        }
        appended.add(records);
        return CompletableFuture.completedFuture(new AppendOutcome.Appended(records, 0, valid.logAppendTimeMs()));
    }

    private static ByteBuffer batch(int records) {
        return Batches.at(CompressionType.NONE, 10, new long[records]);
    }

    /** Does what there is for the threads to do. */
    private void work() {
        while (!worker.isEmpty() || !lengthy.isEmpty()) {
            (worker.isEmpty() ? lengthy : worker).remove().run();
        }
        assertThat(memory.taken()).isZero();
    }

    @Test
    void plainBatchesAreAppendedAtOnce() {
        assertThat(take(AS_SENT, batch(1))).isCompletedWithValue(new AppendOutcome.Appended(1, 0, -1));
        assertThat(worker).isEmpty();
    }

    @Test
    void nothingOvertakesABatchThatIsConverted() {
        CompletableFuture<AppendOutcome> converted = take(GZIP, batch(1));
        CompletableFuture<AppendOutcome> plain = take(AS_SENT, batch(2));
        CompletableFuture<AppendOutcome> another = take(GZIP, batch(3));
        assertThat(appended).isEmpty();
        assertThat(worker).hasSize(1);
        worker.remove().run();
        assertThat(appended).containsExactly(1);
        work();
        assertThat(appended).containsExactly(1, 2, 3);
        assertThat(List.of(converted, plain, another)).allMatch(CompletableFuture::isDone);
        take(AS_SENT, batch(4));
        assertThat(appended).containsExactly(1, 2, 3, 4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nothingOvertakesABatchThatWaitsForItsValidator(boolean valid) {
        CompletableFuture<Optional<AppendOutcome.Refused>> verdict = new CompletableFuture<>();
        AppendOutcome.Refused refusal = new AppendOutcome.Refused(AppendRefusal.INVALID_BATCH, "no schema");
        Set<Integer> inspected = new HashSet<>();
        RecordValidator validator = new RecordValidator() {
            @Override
            public void inspect(RecordStream record) {
                inspected.add(record.index());
            }

            @Override
            public boolean isAccepted() {
                return false;
            }

            @Override
            public CompletableFuture<Optional<AppendOutcome.Refused>> verdict() {
                return verdict;
            }
        };
        CompletableFuture<AppendOutcome> waiting = queue.submit(batch(3), AS_SENT, validator, this::append);
        CompletableFuture<AppendOutcome> next = take(AS_SENT, batch(2));
        work();
        assertThat(inspected).containsExactlyInAnyOrder(0, 1, 2);
        assertThat(appended).isEmpty();

        verdict.complete(valid ? Optional.empty() : Optional.of(refusal));
        work();

        assertThat(appended).isEqualTo(valid ? List.of(3, 2) : List.of(2));
        assertThat(waiting).isCompletedWithValue(valid ? new AppendOutcome.Appended(3, 0, -1) : refusal);
        assertThat(next).isCompleted();
    }

    @Test
    void aBatchThatFailsDoesNotHoldUpTheNext() {
        CompletableFuture<AppendOutcome> failing = take(GZIP, batch(7));
        CompletableFuture<AppendOutcome> next = take(GZIP, batch(2));
        work();
        assertThat(failing).isCompletedExceptionally();
        assertThat(next).isCompleted();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anErrorOfTheNodeFailsOnlyItsBatch(boolean isConverted) {
        CompletableFuture<AppendOutcome> failing = queue.submit(
                batch(1),
                isConverted ? GZIP : AS_SENT,
                new RecordValidator() {
                    @Override
                    public void inspect(RecordStream record) {
                        throw new UnsatisfiedLinkError("no codec");
                    }

                    @Override
                    public boolean isAccepted() {
                        return true;
                    }

                    @Override
                    public CompletableFuture<Optional<AppendOutcome.Refused>> verdict() {
                        return CompletableFuture.completedFuture(Optional.empty());
                    }
                },
                this::append);
        CompletableFuture<AppendOutcome> next = take(AS_SENT, batch(2));
        work();
        assertThat(failing).isCompletedExceptionally();
        assertThat(next).isCompleted();
    }

    @Test
    void aBadBatchIsRefusedWithoutWaiting() {
        take(GZIP, batch(1));
        assertThat(take(GZIP, ByteBuffer.allocate(5)))
                .isCompletedWithValueMatching(outcome -> outcome instanceof AppendOutcome.Refused refused
                        && refused.reason() == AppendRefusal.CORRUPT_BATCH);
        work();
    }

    @ParameterizedTest
    @EnumSource(
            value = CompressionType.class,
            names = {"GZIP", "SNAPPY", "LZ4", "ZSTD"})
    void aSmallCompressedBatchIsJudgedAtOnce(CompressionType codec) {
        assertThat(take(AS_SENT, Batches.at(codec, 100, 1, 2, 3))).isCompleted();
        assertThat(worker).isEmpty();
        assertThat(memory.taken()).isZero();
    }

    @Test
    void largeAndVeryLargeDecompressionsGoToSeparateThreads() {
        CompletableFuture<AppendOutcome> constant = take(AS_SENT, Batches.at(CompressionType.ZSTD, 3_000_000, 1, 2));
        CompletableFuture<AppendOutcome> plain = take(AS_SENT, batch(3));
        assertThat(appended).isEmpty();
        worker.remove().run();
        assertThat(constant).isCompleted();
        assertThat(lengthy).isEmpty();
        work();
        assertThat(plain).isCompleted();

        CompletableFuture<AppendOutcome> huge = take(AS_SENT, Batches.at(CompressionType.ZSTD, 30_000_000, 1));
        CompletableFuture<AppendOutcome> behind = take(AS_SENT, batch(2));
        worker.remove().run();
        assertThat(huge).isNotDone();
        assertThat(worker).isEmpty();
        lengthy.remove().run();
        assertThat(huge).isCompleted();
        assertThat(behind).isNotDone();
        work();
        assertThat(appended).containsExactly(2, 3, 1, 2);
    }

    @Test
    void aBatchThatExceedsItsMemoryLimitIsRefused() {
        ValidationQueue small = new ValidationQueue(
                new ValidationThreads(worker::add, lengthy::add),
                new DecompressionBudget(new MemoryShare("unpacking records", 1 << 20)),
                () -> 5_000);
        CompletableFuture<AppendOutcome> refused = small.submit(
                Batches.at(CompressionType.ZSTD, 3_000_000, 1), AS_SENT, RecordValidator.NONE, this::append);
        work();
        assertThat(refused)
                .isCompletedWithValueMatching(outcome -> outcome instanceof AppendOutcome.Refused because
                        && because.reason() == AppendRefusal.INVALID_BATCH
                        && because.message().contains("memory"));
    }

    @Test
    void aBatchWaitsForMemoryInsteadOfTakingMore() {
        memory.take(memory.size());
        CompletableFuture<AppendOutcome> waits = take(AS_SENT, Batches.at(CompressionType.LZ4, 100, 1));
        assertThat(waits).isNotDone();
        memory.give(memory.size());
        work();
        assertThat(waits).isCompleted();
    }

    /** Sixty of these to twenty partitions once ended a node. */
    @Test
    @Tag("cluster")
    void manyHugeBatchesAtOnceStayWithinTheirMemory() throws Exception {
        ByteBuffer zeros = Batches.ofZeros(CompressionType.ZSTD, "key", 50_000_000);
        LogConfig lz4 = AS_SENT.with(new LogConfig.Compression("lz4", -1, 1, 3));
        MemoryShare small = new MemoryShare("unpacking records", 12 << 20);
        Function<BatchCheck.Valid, CompletableFuture<AppendOutcome>> append =
                valid -> CompletableFuture.completedFuture(new AppendOutcome.Appended(0, 0));
        ValidationThreads threads = ValidationThreads.start();
        List<CompletableFuture<AppendOutcome>> outcomes = new ArrayList<>();
        for (int partition = 0; partition < 20; partition++) {
            ValidationQueue each = new ValidationQueue(threads, new DecompressionBudget(small), () -> 5_000);
            for (int i = 0; i < 3; i++) {
                outcomes.add(each.submit(zeros, lz4, RecordValidator.NONE, append));
            }
        }
        for (CompletableFuture<AppendOutcome> outcome : outcomes) {
            assertThat(outcome).succeedsWithin(Duration.ofMinutes(3));
            assertThat(small.taken()).isLessThanOrEqualTo(small.size());
        }
        assertThat(small.taken()).isZero();
    }
}
