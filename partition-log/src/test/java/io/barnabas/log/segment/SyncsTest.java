package io.barnabas.log.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.MemoryShare;
import io.barnabas.log.index.IndexSink;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.Batches;
import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.record.internal.CompressionType;
import org.junit.jupiter.api.Test;

class SyncsTest {

    private static final Path FILE = Path.of("file");

    @Test
    void syncsRunSideBySideAndAllEndBeforeTheCallReturns() throws IOException {
        Thread caller = Thread.currentThread();
        AtomicInteger begun = new AtomicInteger();
        AtomicInteger ended = new AtomicInteger();
        Syncs.Sync sync = () -> {
            begun.incrementAndGet();
            // Helpers end only when the caller waits for them without a time limit.
            assertThat(Waits.IO.until(
                            Duration.ofSeconds(30),
                            Duration.ofMillis(1),
                            () -> begun.get() == 3
                                    && (caller.equals(Thread.currentThread())
                                            || caller.getState() == Thread.State.WAITING)))
                    .isTrue();
            ended.incrementAndGet();
        };

        Syncs.runAll(List.of(sync, sync, sync), Thread.ofPlatform().daemon()::start);

        assertThat(ended).hasValue(3);
    }

    @Test
    void theCallerRunsWhatBusyHelpersHaveNotBegun() throws IOException {
        List<Runnable> queued = new ArrayList<>();
        List<Integer> ran = new ArrayList<>();

        Syncs.runAll(List.of(() -> ran.add(1), () -> ran.add(2), () -> ran.add(3)), queued::add);
        assertThat(ran).containsExactly(1, 2, 3);

        queued.forEach(Runnable::run);
        assertThat(ran).hasSize(3);
    }

    @Test
    void aFailureThatMayBeRepeatedDoesNotHideALoss() {
        IOException harmless = DiskFault.of(FILE, new IOException("Too many open files"));
        IOException loss = DiskFault.ofSync(FILE, new IOException("Input/output error"));

        List<Runnable> queued = new ArrayList<>();
        Syncs.Sync overtaken = () -> {
            queued.forEach(Runnable::run);
            throw harmless;
        };

        assertThatThrownBy(() -> Syncs.runAll(List.of(overtaken, failing(loss)), queued::add))
                .isSameAs(loss);
    }

    @Test
    void aFileThatItsFirstWriteCreatesExistsBeforeItsDirectoryIsSynced() throws IOException {
        Path directory = Path.of("/log");
        PowerLossFiles disk = new PowerLossFiles(new SplittableRandom(1));
        SegmentFiles files = new ForwardingFiles(disk) {
            @Override
            public boolean createsOnFirstWrite() {
                return true;
            }
        };
        SegmentLogConfig config = new SegmentLogConfig(1_500, 3_600_000, 300, DecompressionBudget.alone());
        ByteBuffer batch = Batches.at(CompressionType.NONE, 10, 1, 1);
        try (SegmentLog log = SegmentLog.open(files, directory, config, IndexSink.NONE, 0)) {
            log.appendJournaled(
                    List.of(Pending.of(BatchHeader.parse(batch, 0).placedAt(0, 1), batch)),
                    0,
                    new MemoryShare("buffers", 1_000));
            assertThat(disk.list(directory)).isEmpty();

            // This helper syncs the directory before the caller syncs the segment.
            assertThat(log.flush(_ -> {}, Runnable::run)).isEqualTo(log.logEndOffset());

            assertThat(disk.list(directory)).hasSize(1);
            assertThat(disk.isSynced(directory)).isTrue();
        }
    }

    private static Syncs.Sync failing(IOException failure) {
        return () -> {
            throw failure;
        };
    }
}
