package io.barnabas.log.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.FlushMode;
import io.barnabas.log.MemoryShare;
import io.barnabas.log.metrics.LogMetrics;
import io.barnabas.log.segment.SegmentFiles;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A log that waits for the disk sees its own queue move, and not the other one. */
class DiskQueuesTest {

    private final Queue<Runnable> rounds = new ArrayDeque<>();
    private final Queue<Runnable> syncs = new ArrayDeque<>();
    private final DiskWriter writer = new DiskWriter(
            new DiskWriter.Disk(
                    SegmentFiles.direct(), Path.of("unused"), mark -> new CompletableFuture<>(), () -> 0, () -> 0),
            new DiskWriter.Settings(
                    FlushMode.ASYNC, JournalConfig.of(0, 0, () -> 0), () -> false, new MemoryShare("buffers", 1)),
            new DiskThreads(rounds::add, syncs::add, Runnable::run, new ManualClock()),
            new LogMetrics(),
            () -> {});

    @Test
    void smallAndLargeWritesCountTheirTurnsApart() {
        WaitingLog small = add(true);
        add(true);
        add(false);
        WaitingLog large = add(false);
        writer.wake();

        syncs.remove().run();
        assertThat(large.turns.getAsLong()).isEqualTo(1);
        assertThat(small.turns.getAsLong()).isZero();

        rounds.remove().run();
        assertThat(large.turns.getAsLong()).isEqualTo(1);
        assertThat(small.turns.getAsLong()).isEqualTo(2);
    }

    private WaitingLog add(boolean isSmall) {
        WaitingLog log = new WaitingLog(isSmall);
        writer.add(log);
        return log;
    }

    private static final class WaitingLog implements DiskLog {

        private final boolean isSmall;
        private LongSupplier turns = () -> -1;

        WaitingLog(boolean isSmall) {
            this.isSmall = isSmall;
        }

        @Override
        public boolean writeBuffered(BooleanSupplier mayOpen) {
            return true;
        }

        @Override
        public void waitsIn(LongSupplier queueTurns) {
            turns = queueTurns;
        }

        @Override
        public boolean hasSmallWrite(int mostBytes) {
            return isSmall;
        }

        @Override
        public boolean writeSmall(@Nullable JournalRound round, int mostBytes) {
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
