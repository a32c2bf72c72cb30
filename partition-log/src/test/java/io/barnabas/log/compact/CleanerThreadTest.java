package io.barnabas.log.compact;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.CleanerConfig;
import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.TimeOfDay;
import io.barnabas.log.index.IndexSink;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.log.segment.SegmentLog;
import io.barnabas.log.segment.SegmentLogConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CleanerThreadTest {

    private static final LogConfig CONFIG = LogConfig.DEFAULT
            .with(new LogConfig.Segments(4_000, 3_600_000, 300))
            .with(new LogConfig.Compaction(true, 3_600_000, 0, Long.MAX_VALUE, 0));
    private static final long NOW = 1_000_000;

    private static final TimeOfDay STILL = new TimeOfDay() {
        @Override
        public long nowMs() {
            return NOW;
        }

        @Override
        public long expiryMs() {
            return NOW;
        }
    };

    private final CompletableFuture<Void> disk = new CompletableFuture<>();
    private final AtomicInteger begun = new AtomicInteger();
    private volatile boolean hangs;

    @Test
    void severalThreadsCleanDifferentLogsAtTheSameTime(@TempDir Path directory) throws IOException {
        List<KeyedLog> models = new ArrayList<>();
        List<OwnedLog> logs = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            models.add(new KeyedLog(new SplittableRandom(i), 10));
            logs.add(filled(Files.createDirectory(directory.resolve("log-" + i)), models.get(i)));
        }

        try (CleanerThread cleaner =
                new CleanerThread(3, () -> CleanerConfig.DEFAULT, DecompressionBudget.alone(), () -> logs, STILL)) {
            cleaner.start();
            await().untilAtomic(begun, count -> assertThat(count).isEqualTo(3));
            assertThat(cleaner.backlog().dirtyBytes()).isPositive();
            disk.complete(null);
            await().until(() -> cleaner.status().cleanings() == logs.size());
            await().until(() -> cleaner.backlog().equals(CompactionBacklog.NONE));
            assertThat(cleaner.status().failures()).isZero();
        } finally {
            disk.complete(null);
        }

        for (int i = 0; i < logs.size(); i++) {
            try (SegmentLog log = logs.get(i).segments()) {
                models.get(i).cleaned(log.cleanedTo(), NOW, CONFIG.compaction());
                models.get(i).check(log);
            }
        }
    }

    /** Producers add a batch for each change of the files. With a full key map, the first cleaning takes several passes. */
    @Test
    void compactionCatchesUpWhileTheLoadContinues(@TempDir Path directory) throws IOException {
        KeyedLog model = new KeyedLog(new SplittableRandom(1), 100);
        try (SegmentLog segments = segments(directory, model)) {
            for (int i = 0; i < 500; i++) {
                model.append(segments, NOW);
            }
            long backlogEnd = segments.logEndOffset();
            OwnedLog log = new OwnedLog(segments, CONFIG, Long.MAX_VALUE, Map.of()) {
                @Override
                public synchronized <T> Optional<T> exclusively(Change<T> change) throws IOException {
                    model.append(segments, NOW);
                    return super.exclusively(change);
                }
            };
            CleanerConfig smallMap = new CleanerConfig(true, 100 * KeyMap.SLOT, Double.MAX_VALUE, 15_000);
            try (CleanerThread cleaner =
                    new CleanerThread(1, () -> smallMap, DecompressionBudget.alone(), () -> List.of(log), STILL)) {
                cleaner.start();
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> segments.cleanedTo() > backlogEnd
                                && segments.cleanedTo()
                                        == segments.facts().getLast().baseOffset());
                assertThat(cleaner.status().failures()).isZero();
            }
        }
    }

    @Test
    void aCleaningOnAHungDiskHoldsUpNoOther(@TempDir Path one, @TempDir Path other) throws IOException {
        hangs = true;
        List<OwnedLog> logs = List.of(
                filled(one, new KeyedLog(new SplittableRandom(1), 10)),
                filled(other, new KeyedLog(new SplittableRandom(2), 10)));
        try (CleanerThread cleaner =
                new CleanerThread(1, () -> CleanerConfig.DEFAULT, DecompressionBudget.alone(), () -> logs, STILL)) {
            cleaner.start();
            await().until(() -> begun.get() == 2);
            disk.complete(null);
            await().until(() -> cleaner.status().cleanings() == 2);
        } finally {
            disk.complete(null);
            for (OwnedLog log : logs) {
                log.segments().close();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void filesThatCloseDuringACleaningAreAFailureOnlyIfTheLogIsStillInUse(boolean isDeleted, @TempDir Path directory)
            throws IOException {
        SegmentLog segments = segments(directory, new KeyedLog(new SplittableRandom(1), 10));
        AtomicInteger reported = new AtomicInteger();
        OwnedLog log = new OwnedLog(segments, CONFIG, segments.logEndOffset(), Map.of()) {
            @Override
            public long removalLimit() {
                try {
                    segments.close();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                begun.incrementAndGet();
                return super.removalLimit();
            }

            @Override
            public boolean isOpen() {
                return begun.get() == 0;
            }

            @Override
            public boolean isWithdrawn() {
                return isDeleted && !isOpen();
            }

            @Override
            public void cleaningFailed(Exception cause) {
                reported.incrementAndGet();
            }
        };
        CleanerThread cleaner = new CleanerThread(
                1, () -> CleanerConfig.DEFAULT, DecompressionBudget.alone(), () -> List.of(log), STILL);
        try (cleaner) {
            cleaner.start();
            await().until(() -> !log.isOpen());
        }
        assertThat(cleaner.status()).isEqualTo(new CleanerStatus(0, isDeleted ? 0 : 1));
        assertThat(reported).hasValue(isDeleted ? 0 : 1);
        assertThat(log.failure()).isNull();
    }

    private static SegmentLog segments(Path directory, KeyedLog model) throws IOException {
        SegmentLog log = SegmentLog.open(
                SegmentFiles.direct(),
                directory,
                SegmentLogConfig.of(CONFIG, DecompressionBudget.alone()),
                IndexSink.NONE,
                0);
        for (int i = 0; i < 100; i++) {
            model.append(log, NOW);
        }
        return log;
    }

    /** Returns a log whose cleaning waits for the {@link #disk}. */
    private OwnedLog filled(Path directory, KeyedLog model) throws IOException {
        SegmentLog log = segments(directory, model);
        return new OwnedLog(log, CONFIG, log.logEndOffset(), model.lastOffsets()) {
            private volatile boolean isWaiting;

            @Override
            public boolean isDiskHung() {
                return hangs && isWaiting;
            }

            @Override
            public String name() {
                return directory.toString();
            }

            @Override
            public synchronized <T> Optional<T> exclusively(Change<T> change) throws IOException {
                begun.incrementAndGet();
                isWaiting = true;
                disk.join();
                return super.exclusively(change);
            }
        };
    }
}
