package io.barnabas.log.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.FlushMode;
import io.barnabas.log.MemoryShare;
import io.barnabas.log.metrics.LogMetrics;
import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many new logs write to a journal. Their files are opened and synced a few at a time, while the journal has room. */
class CheckpointPaceTest {

    private static final int PER_STEP = 10;
    private static final int FILE_ROUNDS = 16;
    private static final JournalConfig CONFIG =
            new JournalConfig(FILE_ROUNDS * JournalRound.BLOCK, JournalRound.BLOCK, 100, 1, PER_STEP);

    @TempDir
    Path directory;

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final LogMetrics metrics = new LogMetrics();
    private DiskWriter writer;
    private byte @Nullable [] mark;
    private long usableBytes = Long.MAX_VALUE;
    private long usableLogs = Long.MAX_VALUE;
    private int opened;
    private int synced;
    private boolean syncsFail;

    @BeforeEach
    void writeToManyLogs() {
        writer = new DiskWriter(
                new DiskWriter.Disk(SegmentFiles.direct(), directory, this::store, () -> usableBytes, () -> usableLogs),
                new DiskWriter.Settings(FlushMode.SYNC, CONFIG, () -> true, new MemoryShare("buffers", 1)),
                new DiskThreads(tasks::add, tasks::add, tasks::add, new ManualClock()),
                metrics,
                () -> {});
        writeRound(35);
    }

    @AfterEach
    void close() {
        CompletableFuture<Void> closed = writer.close();
        run(() -> {});
        assertThat(closed).isCompleted();
    }

    private CompletableFuture<Void> store(byte @Nullable [] next) {
        mark = next;
        return CompletableFuture.completedFuture(null);
    }

    private void run(Runnable first) {
        for (Runnable task = first; task != null; task = tasks.poll()) {
            task.run();
        }
    }

    private void writeRound(int logs) {
        for (int i = 0; i < logs; i++) {
            writer.add(new NewLog());
        }
        run(writer::wake);
    }

    private JournalMark mark() throws IOException {
        return JournalMark.decode(Objects.requireNonNull(mark));
    }

    @Test
    void aStepOpensAFewFilesAndLeavesTheOthersToTheCheckpoint() {
        run(writer::step);
        run(writer::step);
        assertThat(opened).isEqualTo(PER_STEP);
    }

    @Test
    void allFilesAreCreatedWhenRoomForThemGetsShort() {
        run(writer::step);
        assertThat(writer.buffers()).isNotNull();

        usableLogs = 100;
        assertThat(writer.buffers()).isNull();
        run(writer::step);

        assertThat(opened).isEqualTo(35);
        assertThat(writer.buffers()).isNotNull();
    }

    @Test
    void aFullDiskLeavesTheBuffersToTheCheckpoint() {
        run(writer::step);
        usableLogs = 0;
        run(writer::step);

        assertThat(opened).isEqualTo(PER_STEP);
    }

    @Test
    void aLogNeedsNoRoomAfterItsCheckpoint() {
        run(writer::step);
        run(writer::tick);
        for (int step = 0; step < 3; step++) {
            run(writer::step);
        }
        usableLogs = 4;

        assertThat(writer.buffers()).isNotNull();
    }

    @Test
    void aCheckpointFreesTheJournalOnlyAfterItsLastStep() throws IOException {
        run(writer::tick);
        run(writer::step);
        run(writer::tick);
        run(writer::step);
        assertThat(synced).isEqualTo(3 * PER_STEP);
        assertThat(mark().firstRound()).isZero();

        run(writer::step);
        assertThat(synced).isEqualTo(35);
        assertThat(mark().firstRound()).isEqualTo(2);
    }

    @Test
    void aCheckpointKeepsUpWithTheOtherFileAndEndsWhenThreeQuartersAreUsed() {
        run(writer::tick);
        List<Integer> progress = new ArrayList<>();
        for (int rounds = 1; rounds < FILE_ROUNDS * 3 / 4; rounds++) {
            writeRound(1);
            progress.add(synced);
        }

        assertThat(progress).containsExactly(PER_STEP, PER_STEP, 11, 14, 17, 20, 23, 26, 29, 32, 35);
        assertThat(metrics.bypassedFullJournal.sum()).isZero();
    }

    @Test
    void aCheckpointHurriesWhenTheDiskHasNoRoomForALargerJournal() throws IOException {
        usableBytes = 0;
        run(writer::tick);
        writeRound(1);

        assertThat(synced).isEqualTo(35);
        assertThat(metrics.bypassedFullJournal.sum()).isEqualTo(1);
        assertThat(Files.size(directory.resolve("1.journal"))).isEqualTo(JournalRound.BLOCK);
    }

    @Test
    void aStopDoesNotWaitForSteps() {
        run(writer::tick);
        close();
        assertThat(mark).isNull();
    }

    @Test
    void aStopSyncsTheLogsOfACheckpointThatHasFailed() {
        syncsFail = true;
        run(writer::tick);
        for (int step = 0; step < 3; step++) {
            run(writer::step);
        }
        syncsFail = false;

        close();

        assertThat(synced).isEqualTo(35);
        assertThat(mark).isNull();
    }

    @Test
    void aFileGrowsToItsLimitBeforeACheckpointIsNeeded() throws IOException {
        for (int rounds = 2; rounds < FILE_ROUNDS; rounds++) {
            writeRound(1);
        }
        assertThat(synced).isZero();

        writeRound(1);
        assertThat(synced).isEqualTo(PER_STEP);
        assertThat(Files.size(directory.resolve("0.journal"))).isEqualTo(CONFIG.fileBytes());
    }

    @Test
    void aCutIsNoticedInThePartThatAFileHasGained() throws IOException {
        try (RandomAccessFile file =
                new RandomAccessFile(directory.resolve("0.journal").toFile(), "rw")) {
            file.setLength(JournalRound.BLOCK);
        }
        try (JournalScan scan = JournalScan.read(SegmentFiles.direct(), directory, mark())) {
            assertThat(scan.damage()).get().asString().contains("instead of");
        }
    }

    @Test
    void aFileThatGrowsAfterACheckpointDoesNotTakeTheMarkBack() throws IOException {
        run(writer::tick);
        for (int step = 0; step < 3; step++) {
            run(writer::step);
        }
        writeRound(1);

        assertThat(mark().bytes1()).isGreaterThan(JournalRound.BLOCK);
        assertThat(mark().firstRound()).isEqualTo(2);
    }

    private final class NewLog implements DiskLog {

        @Override
        public void waitsIn(LongSupplier turns) {}

        @Override
        public boolean hasSmallWrite(int mostBytes) {
            return true;
        }

        @Override
        public boolean writeSmall(@Nullable JournalRound round, int mostBytes) {
            Objects.requireNonNull(round).add(new LogIdentity(new UUID(0, 1), 1, 0), 0, 1, 0);
            writer.hasBuffered(this);
            return true;
        }

        @Override
        public boolean writeBuffered(BooleanSupplier mayOpen) {
            boolean opens = mayOpen.getAsBoolean();
            opened += opens ? 1 : 0;
            return opens;
        }

        @Override
        public void roundEnded() {}

        @Override
        public void writeAndSync() {}

        @Override
        public void checkpoint() throws IOException {
            if (syncsFail) {
                throw new IOException("Too many open files");
            }
            synced++;
            writer.checkpointed(this);
        }
    }
}
