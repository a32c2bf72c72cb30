package io.barnabas.log;

import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.PartitionReplica.Offsets;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.segment.BlockedReads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reads and notifications on which fetches rely, with a real replica. */
@Tag("cluster")
class AsyncReadsTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Every batch gets a segment of its own, so only the last one is in the tail. */
    private static final LogConfig ONE_BATCH_SEGMENTS =
            LogConfig.DEFAULT.with(new LogConfig.Segments(100, 60_000, 0)).with(new LogConfig.Retention(false, -1, -1));

    private final BlockedReads disk = new BlockedReads();
    private LocalHosts hosts;
    private UUID partition;
    private PartitionReplica leader;

    @BeforeEach
    void writeThreeBatches(@TempDir Path directory) throws IOException {
        hosts = new LocalHosts(directory, 1, FlushMode.SYNC, id -> disk);
        partition = hosts.create("t", ONE_BATCH_SEGMENTS);
        leader = hosts.leader(partition);
        for (int i = 0; i < 3; i++) {
            leader.append(Batches.of("v" + i), Acks.MAJORITY).join();
        }
    }

    @AfterEach
    void stop() {
        disk.unblock();
        hosts.close();
    }

    private CompletableFuture<ReadOutcome> read(long offset) {
        return leader.readAsync(offset, 1 << 20, true, READ_UNCOMMITTED);
    }

    private static int bytesOf(ReadOutcome outcome) {
        LogSlice slice = ((ReadOutcome.Records) outcome).records();
        slice.release();
        return slice.sizeInBytes();
    }

    @Test
    void aDiskThatHangsDelaysOnlyOldRecordsAndItsQueueIsBounded() {
        disk.block();
        List<CompletableFuture<ReadOutcome>> waiting = new ArrayList<>();
        CompletableFuture<ReadOutcome> old = read(0);
        for (; !old.isDone() && waiting.size() < 10_000; old = read(0)) {
            waiting.add(old);
        }

        assertThat(old.getNow(null)).isInstanceOf(ReadOutcome.Loading.class);
        assertThat(waiting).isNotEmpty().noneMatch(CompletableFuture::isDone);
        assertThat(bytesOf(read(2).getNow(null))).as("the newest batch").isPositive();
        assertThat(bytesOf(read(3).getNow(null))).as("the end of the log").isZero();
        assertThat(bytesOf(leader.readAsync(0, 0, false, READ_UNCOMMITTED).getNow(null)))
                .as("a read without room")
                .isZero();
        CompletableFuture<Void> retry = new CompletableFuture<>();
        leader.whenAbove(0, () -> retry.complete(null));
        assertThat(retry).succeedsWithin(TIMEOUT);

        disk.unblock();
        assertThat(waiting).allMatch(read -> bytesOf(read.join()) > 0);
    }

    @Test
    void aWatcherSeesEveryChangeUntilItIsClosed() {
        List<Offsets> seen = new CopyOnWriteArrayList<>();
        PartitionReplica.Registration watch = leader.watch(() -> seen.add(leader.offsets()));

        leader.append(Batches.of("v3"), Acks.MAJORITY).join();
        await().atMost(TIMEOUT).until(() -> seen.contains(new Offsets(0, 4, 4)));
        leader.trimTo(2).join();
        await().atMost(TIMEOUT).until(() -> seen.contains(new Offsets(2, 4, 4)));
        watch.close();
        leader.append(Batches.of("v4"), Acks.MAJORITY).join();

        assertThat(seen).noneMatch(offsets -> offsets.highWatermark() == 5);
    }

    @Test
    void aWatcherSeesTheReplicaStop() {
        CompletableFuture<Void> unavailable = new CompletableFuture<>();
        leader.watch(() -> {
            if (read(3).getNow(null) instanceof ReadOutcome.Unavailable) {
                unavailable.complete(null);
            }
        });

        hosts.host(1).remove(partition);

        assertThat(unavailable).succeedsWithin(TIMEOUT);
    }

    @Test
    void aRemovalHasEndedWhenTheHostIsClosed() {
        CompletableFuture<Void> removed = hosts.host(1).remove(partition);

        hosts.stop(1);

        assertThat(removed).succeedsWithin(TIMEOUT);
    }
}
