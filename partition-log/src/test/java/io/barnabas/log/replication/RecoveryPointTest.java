package io.barnabas.log.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.proto.DurableLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RecoveryPointTest {

    private record Write(long endOffset, CompletableFuture<Void> done) {}

    private final List<Write> writes = new ArrayList<>();
    private boolean isDiskFast;
    private RecoveryPoint point;

    @BeforeEach
    void begin() throws IOException {
        point = RecoveryPoint.read(Optional.empty(), this::store);
    }

    private CompletableFuture<Void> store(byte[] bytes) {
        try {
            Write write = new Write(DurableLog.parseFrom(bytes).getEndOffset(), new CompletableFuture<>());
            writes.add(write);
            if (isDiskFast) {
                write.done().complete(null);
            }
            return write.done();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void onlyTheFirstBatchesOfASegmentWait() {
        CompletableFuture<Void> first = point.reached(0, 0, 5);
        CompletableFuture<Void> second = point.reached(0, 0, 9);
        assertThat(first).isNotDone();
        assertThat(second).isNotDone();
        writes.getFirst().done().complete(null);
        assertThat(first).isCompleted();
        assertThat(second).isCompleted();
        assertThat(point.reached(0, 0, 12)).isCompleted();
        assertThat(point.reached(12, 0, 12)).as("an empty segment").isCompleted();
        assertThat(writes).extracting(Write::endOffset).containsExactly(5L);
        assertThat(point.reached(12, 0, 13)).isNotDone();
    }

    @Test
    void nobodyWaitsForWhatIsWrittenNowAndThen() {
        isDiskFast = true;
        point.reached(0, 0, 5);
        point.reached(0, 0, 9);
        isDiskFast = false;
        point.keepUp();
        point.keepUp();
        assertThat(writes).extracting(Write::endOffset).containsExactly(5L, 9L);
        assertThat(point.reached(0, 0, 10)).isCompleted();
    }

    @Test
    void aFailedWriteIsRepeated() {
        CompletableFuture<Void> first = point.reached(0, 0, 5);
        writes.getFirst().done().completeExceptionally(new IOException("full"));
        assertThat(first).isCompletedExceptionally();
        assertThat(point.reached(0, 0, 6)).isNotDone();
        assertThat(writes).extracting(Write::endOffset).containsExactly(5L, 6L);
    }

    @Test
    void aCutIsWrittenBeforeItIsMade() throws IOException {
        isDiskFast = true;
        point.reached(0, 0, 9);
        point.truncateTo(9);
        assertThat(point.truncations())
                .as("the journal may have records beyond the recovery point")
                .isEqualTo(1);
        point.truncateTo(4);
        assertThat(writes).extracting(Write::endOffset).containsExactly(9L, 9L, 4L);
        assertThat(point.endOffset()).isEqualTo(4);
    }

    @Test
    void theHighWatermarkNeverCoversOffsetsThatAreWrittenAgain() throws IOException {
        AtomicReference<byte[]> disk = new AtomicReference<>(RecoveryPoint.NOTHING);
        RecoveryPoint running = readFrom(disk);
        running.committed(10);
        running.keepUp();
        assertThat(readFrom(disk).recoverHighWatermark(12)).isEqualTo(10);

        assertThat(readFrom(disk).recoverHighWatermark(8)).isEqualTo(8);
        assertThat(readFrom(disk).recoverHighWatermark(12)).isEqualTo(8);

        readFrom(disk).truncateTo(5);
        assertThat(readFrom(disk).recoverHighWatermark(12)).isEqualTo(5);
    }

    private static RecoveryPoint readFrom(AtomicReference<byte[]> disk) throws IOException {
        return RecoveryPoint.read(Optional.of(disk.get()), bytes -> {
            disk.set(bytes);
            return CompletableFuture.completedFuture(null);
        });
    }
}
