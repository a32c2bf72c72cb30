package io.barnabas.log.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.LogSlice;
import io.barnabas.log.index.IndexSink;
import io.barnabas.log.rules.Batches;
import io.barnabas.log.segment.Fixture.Stored;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** More segment files than may be open. */
class ColdSegmentsTest {

    private static final int LIMIT = 3;

    @TempDir
    Path directory;

    private final OpenSegments limit = new OpenSegments(LIMIT);
    private final Queue<FileChannel> channels = new ConcurrentLinkedQueue<>();
    private final List<Log> logs = new ArrayList<>();
    private volatile long descriptors = Long.MAX_VALUE;

    private final SegmentFiles files = new ForwardingFiles(SegmentFiles.direct()) {
        @Override
        public OpenSegments openSegments() {
            return limit;
        }

        @Override
        public FileChannel open(Path file) throws IOException {
            if (openFiles() >= descriptors) {
                throw new IOException("Too many open files");
            }
            FileChannel channel = super.open(file);
            channels.add(channel);
            return channel;
        }
    };

    /** A log, and the batches that were appended to it. */
    private final class Log {
        final Path home = directory.resolve("log-" + logs.size());
        final SplittableRandom random = new SplittableRandom(logs.size());
        final List<Stored> written = new ArrayList<>();
        SegmentLog segments = open();

        Log() throws IOException {
            logs.add(this);
            append(1);
        }

        SegmentLog open() throws IOException {
            return SegmentLog.open(files, home, Fixture.CONFIG, IndexSink.NONE, 0);
        }

        void append(int count) throws IOException {
            for (int i = 0; i < count; i++) {
                Stored batch = Fixture.stored(Batches.random(random, 3, 200, 1_000), segments.logEndOffset(), 1);
                segments.append(List.of(Fixture.pending(batch, random)), 0);
                written.add(batch);
            }
        }

        void check() throws IOException {
            assertThat(Fixture.contentOf(segments)).isEqualTo(Fixture.joined(written));
        }

        LogSlice slice(boolean atLeastOne) throws IOException {
            return segments.slice(0, Long.MAX_VALUE, 1 << 20, atLeastOne);
        }

        Path firstFile() {
            return SegmentRecovery.fileOf(home, 0);
        }
    }

    @AfterEach
    void closeAll() throws IOException {
        for (Log log : logs) {
            log.segments.close();
        }
        assertThat(openFiles()).isZero();
        assertThat(limit.size()).isZero();
    }

    private long openFiles() {
        channels.removeIf(channel -> !channel.isOpen());
        return channels.size();
    }

    /** Uses other logs, so that all files from before are closed. */
    private void useOthers() throws IOException {
        for (int i = 0; i < 2 * LIMIT; i++) {
            new Log().check();
        }
    }

    @Test
    void logsAreWrittenSyncedReadAndRecoveredWithinTheLimit() throws IOException {
        useOthers();
        for (int round = 0; round < 15; round++) {
            for (Log log : logs) {
                log.append(2);
                assertThat(openFiles()).isLessThanOrEqualTo(LIMIT);
            }
        }
        Log first = logs.getFirst();
        assertThat(first.segments.segments()).isGreaterThan(LIMIT);
        assertThat(first.segments.flush()).isEqualTo(first.segments.logEndOffset());
        first.segments.close();
        first.segments = first.open();
        for (Log log : logs) {
            assertThat(openFiles()).isLessThanOrEqualTo(LIMIT);
            log.check();
        }
    }

    @Test
    void aFileThatVanishedWhileItWasClosedIsNotCreatedAgain() throws IOException {
        Log log = new Log();
        useOthers();
        Files.delete(log.firstFile());
        assertThatThrownBy(() -> log.slice(true))
                .isInstanceOfSatisfying(
                        DiskFault.class, fault -> assertThat(fault.isLoss()).isTrue())
                .hasMessageContaining("missing");
        assertThatThrownBy(() -> log.append(1)).hasMessageContaining("missing");
        assertThatThrownBy(log.segments::flush).hasMessageContaining("missing");
        assertThatThrownBy(log.segments::close).hasMessageContaining("missing");
        assertThat(log.firstFile()).doesNotExist();
    }

    @Test
    void aWriteBackThatFailedWhileTheFileWasClosedFailsEverySync() throws IOException {
        Log log = new Log();
        log.segments.flush();
        byte[] synced = Files.readAllBytes(log.firstFile());
        log.append(1);
        assertThat(log.segments.segments()).isOne();
        useOthers();
        // The system has dropped the pages, and has forgotten the error with the inode.
        Files.write(log.firstFile(), synced);
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(log.segments::flush)
                    .isInstanceOfSatisfying(
                            DiskFault.class, fault -> assertThat(fault.isLoss()).isTrue())
                    .hasMessageContaining("cannot be read back");
        }
    }

    @Test
    void theFileOfAbortedTransactionsIsClosedAndCheckedToo() throws IOException {
        List<AbortedTransaction> both = List.of(new AbortedTransaction(1, 0, 5), new AbortedTransaction(2, 6, 9));
        try (AbortedTransactions aborted = AbortedTransactions.open(files, directory)) {
            for (AbortedTransaction each : both) {
                aborted.add(each, each.lastOffset());
                useOthers();
                assertThat(openFiles()).isEqualTo(LIMIT);
            }
            aborted.force();
            assertThat(aborted.within(0, 10)).isEqualTo(both);
            aborted.add(new AbortedTransaction(3, 10, 11), 12);
            useOthers();
            Path file = directory.resolve("aborted-transactions");
            byte[] lost = Files.readAllBytes(file);
            Arrays.fill(lost, lost.length / 3 * 2, lost.length, (byte) 0);
            Files.write(file, lost);
            assertThatThrownBy(aborted::force).hasMessageContaining("cannot be read back");
        }
    }

    @Test
    void aSliceKeepsItsFileOpenAlsoWhenItIsDeleted() throws IOException {
        Log log = new Log();
        useOthers();
        LogSlice slice = log.slice(true);
        log.segments.trimTo(log.segments.logEndOffset());
        useOthers();
        assertThat(Fixture.bytesOf(slice)).isEqualTo(Fixture.joined(log.written));
    }

    @Test
    void oneFetchCannotHoldMoreFilesThanTheLimit() throws IOException {
        useOthers();
        List<LogSlice> held = new ArrayList<>();
        for (Log log : logs) {
            held.add(log.slice(false));
        }
        assertThat(held).filteredOn(slice -> slice.sizeInBytes() > 0).hasSize(LIMIT);
        assertThat(openFiles()).isEqualTo(LIMIT);
        logs.getLast().check();
        held.forEach(LogSlice::release);
        assertThat(Fixture.bytesOf(logs.getLast().slice(false)).remaining()).isPositive();
    }

    @Test
    void coldFilesGiveWayWhenTheProcessHasNoDescriptorLeft() throws IOException {
        useOthers();
        descriptors = LIMIT - 1;
        for (Log log : logs) {
            log.append(1);
            log.check();
        }
    }

    @Test
    void threadsCloseEachOthersFilesOnlyBetweenUses() throws Exception {
        useOthers();
        List<Callable<Void>> work = logs.stream()
                .<Callable<Void>>map(log -> () -> {
                    for (int i = 0; i < 25; i++) {
                        log.append(1);
                        log.check();
                    }
                    return null;
                })
                .toList();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<Void> done : threads.invokeAll(work)) {
                done.get();
            }
        }
    }
}
