package io.barnabas.log.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.FlushMode;
import io.barnabas.log.MemoryShare;
import io.barnabas.log.metrics.LogMetrics;
import io.barnabas.log.rules.JournalPace;
import io.barnabas.log.segment.ForwardingChannel;
import io.barnabas.log.segment.ForwardingFiles;
import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A journal whose fsyncs take 40 ms on the test's clock. Checkpoints run only when a test lets them. */
class SlowJournalTest {

    private static final long FSYNC_NS = 40_000_000;
    private static final int MB = 1 << 20;
    private static final int BATCH = 64_000;

    @TempDir
    Path directory;

    private final Queue<Runnable> rounds = new ArrayDeque<>();
    private final Queue<Runnable> checkpoints = new ArrayDeque<>();

    /** Each of these happens during one pause. */
    private final Queue<Runnable> duringPauses = new ArrayDeque<>();

    private final List<Log> logs = new ArrayList<>();
    private final LogMetrics metrics = new LogMetrics();
    private final ManualClock clock = new ManualClock() {
        @Override
        public void pause(long nanos) {
            super.pause(nanos);
            if (nanos < FSYNC_NS && !duringPauses.isEmpty()) {
                duringPauses.remove().run();
            }
        }
    };
    private DiskWriter writer;
    private byte @Nullable [] mark;
    private long usableBytes = Long.MAX_VALUE;
    private int maxRoundBytes = JournalConfig.MAX_ROUND_BYTES;
    private int fsyncs;

    @BeforeEach
    void measureTheDisk() {
        writer = new DiskWriter(
                new DiskWriter.Disk(new SlowFiles(), directory, this::store, () -> usableBytes, () -> Long.MAX_VALUE),
                new DiskWriter.Settings(
                        FlushMode.SYNC,
                        JournalConfig.of(24 * MB, 48 * MB, () -> maxRoundBytes),
                        () -> true,
                        new MemoryShare("buffers", 1)),
                new DiskThreads(rounds::add, Runnable::run, checkpoints::add, clock),
                metrics,
                () -> {});
        for (int i = 0; i < 3; i++) {
            write(1, 1);
        }
    }

    @AfterEach
    void close() {
        CompletableFuture<Void> closed = writer.close();
        while (!rounds.isEmpty() || !checkpoints.isEmpty()) {
            run(rounds);
            run(checkpoints);
        }
        assertThat(closed).isCompleted();
    }

    private CompletableFuture<Void> store(byte @Nullable [] next) {
        mark = next;
        return CompletableFuture.completedFuture(null);
    }

    private static void run(Queue<Runnable> thread) {
        while (!thread.isEmpty()) {
            thread.remove().run();
        }
    }

    private void arrive(int count, int bytes) {
        for (int i = 0; i < count; i++) {
            logs.add(new Log(logs.size(), bytes));
            writer.add(logs.getLast());
        }
        writer.wake();
    }

    /** Writes a batch to each of so many new logs, and returns the number of fsyncs. */
    private int write(int count, int bytes) {
        int before = fsyncs;
        arrive(count, bytes);
        run(rounds);
        return fsyncs - before;
    }

    private void beginCheckpoint() {
        writer.tick();
        run(rounds);
    }

    private long sizeOf(int file) throws IOException {
        return Files.size(JournalFiles.fileOf(directory, file));
    }

    private JournalScan scan() throws IOException {
        return JournalScan.read(SegmentFiles.direct(), directory, JournalMark.decode(Objects.requireNonNull(mark)));
    }

    private void assertAllAreReadBack(JournalScan scan) throws IOException {
        for (Log log : logs) {
            assertThat(scan.writesOf(log.identity)).hasSize(1);
            assertThat(scan.writesOf(log.identity).getFirst().batches().read()).isEqualTo(log.batch());
        }
    }

    @Test
    void aBacklogTakesOneFsyncWithTheGrowthOfItsFile() throws IOException {
        assertThat(write(45, BATCH)).isOne();

        try (JournalScan scan = scan()) {
            assertThat(scan.damage()).isEmpty();
            assertAllAreReadBack(scan);
        }
    }

    @Test
    void aJournalThatBeginsWithALargeRoundIsReadWithoutItsMark() throws IOException {
        write(180, BATCH);
        write(180, BATCH);
        run(checkpoints);
        run(rounds);
        logs.clear();
        write(45, BATCH);
        Files.delete(JournalFiles.fileOf(directory, 1));

        try (JournalScan scan =
                JournalScan.readUnmarked(SegmentFiles.direct(), directory).orElseThrow()) {
            assertAllAreReadBack(scan);
        }
    }

    @Test
    void roundsStayWithinTheLimitOfTheFeatureLevel() {
        maxRoundBytes = JournalConfig.ROUND_BYTES;
        for (int i = 0; i < 3; i++) {
            assertThat(write(15, BATCH)).isOne();
            assertThat(write(17, BATCH)).isEqualTo(2);
        }
    }

    @Test
    void aFullDiskKeepsTheRoundsSmallEnoughForTheFiles() throws IOException {
        usableBytes = 0;
        write(28, BATCH);

        assertThat(metrics.bypassedFullJournal.sum()).isZero();
        assertThat(sizeOf(0) + sizeOf(1)).isEqualTo(2 * MB);
    }

    @Test
    void aFileOutgrowsItsUsualSizeOnlyWhileTheOtherIsNotFree() throws IOException {
        write(500, BATCH);
        assertThat(sizeOf(0)).isLessThanOrEqualTo(12 * MB);
        assertThat(sizeOf(1)).isGreaterThan(12 * MB);
        assertThat(metrics.bypassedFullJournal.sum()).isZero();
        try (JournalScan scan = scan()) {
            assertAllAreReadBack(scan);
        }

        write(100, BATCH);
        assertThat(sizeOf(1)).isLessThanOrEqualTo(24 * MB);
        assertThat(metrics.bypassedFullJournal.sum()).isPositive();
    }

    @Test
    void aFileOfTinyEntriesKeepsItsUsualSizeSoThatAReplayFitsIntoTheHeap() throws IOException {
        beginCheckpoint();
        write(120_000, 68);

        assertThat(sizeOf(1)).isLessThanOrEqualTo(12 * MB);
        assertThat(metrics.bypassedFullJournal.sum()).isPositive();
    }

    @Test
    void aCheckpointGetsMoreThreadsOnlyWhenItFallsBehind() {
        write(1_000, 1);
        beginCheckpoint();
        writer.step();
        write(1, 1);
        assertThat(checkpoints).hasSize(JournalPace.MIN_SYNCS);

        for (int i = 0; i < 20; i++) {
            write(1, BATCH);
        }
        assertThat(checkpoints).hasSize(JournalPace.MAX_SYNCS);
    }

    @Test
    void aLoneProducerWaitsOnlyForItsFsync() {
        long beganNs = clock.nanos();
        write(1, 1);

        assertThat(clock.nanos() - beganNs).isEqualTo(FSYNC_NS);
    }

    @Test
    void pipelinedRequestsShareAnFsync() {
        arrive(1, 1);
        write(1, 1);
        duringPauses.add(() -> arrive(1, 1));
        duringPauses.add(() -> arrive(1, 1));

        assertThat(write(1, 1)).isOne();
        assertThat(duringPauses).isEmpty();
    }

    @Test
    void aBurstThatNeverEndsDelaysARoundByAQuarter() {
        for (int i = 0; i < 10; i++) {
            duringPauses.add(() -> arrive(1, 1));
        }
        long beganNs = clock.nanos();
        arrive(1, 1);
        write(1, 1);

        assertThat(clock.nanos() - beganNs).isEqualTo(FSYNC_NS * 5 / 4);
    }

    private final class SlowFiles extends ForwardingFiles {

        SlowFiles() {
            super(SegmentFiles.direct());
        }

        @Override
        public FileChannel openUncached(Path file, int blockBytes) throws IOException {
            return new ForwardingChannel(SegmentFiles.direct().openUncached(file, blockBytes)) {
                @Override
                public void force(boolean metaData) {
                    fsyncs++;
                    clock.pause(FSYNC_NS);
                }
            };
        }
    }

    /** A log with one batch of random bytes. */
    private static final class Log implements DiskLog {

        private final LogIdentity identity;
        private final int size;

        Log(int number, int size) {
            this.identity = new LogIdentity(new UUID(size, number), 1, 0);
            this.size = size;
        }

        ByteBuffer batch() {
            byte[] bytes = new byte[size];
            new SplittableRandom(identity.hashCode()).nextBytes(bytes);
            return ByteBuffer.wrap(bytes);
        }

        @Override
        public void waitsIn(LongSupplier turns) {}

        @Override
        public boolean hasSmallWrite(int mostBytes) {
            return true;
        }

        @Override
        public boolean writeSmall(@Nullable JournalRound round, int mostBytes) {
            Objects.requireNonNull(round).add(identity, 0, 1, size).put(batch());
            return true;
        }

        @Override
        public boolean writeBuffered(BooleanSupplier mayOpen) {
            return true;
        }

        @Override
        public void roundEnded() {}

        @Override
        public void writeAndSync() {}

        @Override
        public void checkpoint() {}
    }
}
