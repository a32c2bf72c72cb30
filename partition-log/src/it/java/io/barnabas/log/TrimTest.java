package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.PartitionReplica.OffsetQuery;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.segment.ForwardingFiles;
import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Logs that give up their beginning, with real Raft and real files. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("cluster")
class TrimTest {

    /** Every batch of the test gets a segment of its own. */
    private static final LogConfig ONE_BATCH_SEGMENTS =
            LogConfig.DEFAULT.with(new LogConfig.Segments(100, 60_000, 0)).with(new LogConfig.Retention(false, -1, -1));

    @TempDir
    Path directory;

    @Test
    void everyReplicaBeginsAtTheTrimAndDeletesItsFiles() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            UUID group = hosts.create("t", ONE_BATCH_SEGMENTS);
            PartitionReplica leader = hosts.leader(group);
            append(leader, 0, 10);
            assertThat(leader.trimTo(7).get()).isEqualTo(new TrimOutcome.Trimmed(7));
            assertThat(leader.trimTo(3).get()).as("a start never falls").isEqualTo(new TrimOutcome.Trimmed(7));
            assertThat(leader.trimTo(11).get()).isEqualTo(new TrimOutcome.OutOfRange(10));
            assertThat(leader.read(6, 1000, true)).isInstanceOf(ReadOutcome.OutOfRange.class);
            assertThat(Batches.readAll(leader)).containsExactly("7=v7", "8=v8", "9=v9");
            assertThat(leader.offsetFor(new OffsetQuery.Earliest()).get().offset())
                    .isEqualTo(7);
            for (int id = 1; id <= 3; id++) {
                int node = id;
                await().atMost(Duration.ofMinutes(3))
                        .untilAsserted(
                                () -> assertThat(segmentFiles(node, group)).hasSize(3));
            }
        }
    }

    @Test
    void aLongTrimLetsAppendsPass() throws Exception {
        AtomicInteger deleted = new AtomicInteger();
        AtomicInteger deletedBeforeAppend = new AtomicInteger();
        CompletableFuture<Void> submitted = new CompletableFuture<>();
        SegmentFiles files = new ForwardingFiles(SegmentFiles.direct()) {
            @Override
            public void delete(Path file) throws IOException {
                if (file.toString().endsWith(".log")) {
                    deleted.incrementAndGet();
                    submitted.join();
                }
                super.delete(file);
            }

            @Override
            public FileChannel open(Path file) throws IOException {
                if (file.toString().endsWith("0300.log")) {
                    deletedBeforeAppend.compareAndSet(0, deleted.get());
                }
                return super.open(file);
            }
        };
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.ASYNC, 1, _ -> files)) {
            UUID group = hosts.create("t", ONE_BATCH_SEGMENTS);
            PartitionReplica leader = hosts.leader(group);
            append(leader, 0, 300);

            CompletableFuture<TrimOutcome> trim = leader.trimTo(300);
            await().atMost(Duration.ofMinutes(1)).until(() -> deleted.get() > 0);
            CompletableFuture<AppendOutcome> append = leader.append(Batches.of("v300"), PartitionReplica.Acks.MAJORITY);
            // Each call takes a turn on the lane, after the append.
            leader.producers().join();
            leader.producers().join();
            submitted.complete(null);

            assertThat(trim.get()).isEqualTo(new TrimOutcome.Trimmed(300));
            assertThat(append.get()).isInstanceOf(AppendOutcome.Appended.class);
            await().atMost(Duration.ofMinutes(1)).until(() -> deleted.get() == 300);
            assertThat(deletedBeforeAppend).hasValueBetween(1, 299);
            assertThat(Batches.readAll(leader)).containsExactly("300=v300");
        }
    }

    @Test
    void aTrimOutlivesARestartAndAnEmptyLogKeepsItsOffsets() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            UUID group = hosts.create("t", ONE_BATCH_SEGMENTS);
            PartitionReplica leader = hosts.leader(group);
            append(leader, 0, 4);
            leader.trimTo(PartitionReplica.HIGH_WATERMARK).get();
            await().until(() -> segmentFiles(1, group).size() == 1);
            hosts.stop(1);
            hosts.start(1);
            leader = hosts.leader(group);
            assertThat(leader.offsets()).isEqualTo(new PartitionReplica.Offsets(4, 4, 4));
            append(leader, 4, 6);
            assertThat(Batches.readAll(leader)).containsExactly("4=v4", "5=v5");
        }
    }

    @Test
    void aFollowerThatMissedTrimmedRecordsGoesOnWithoutThem() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            UUID group = hosts.create("t", ONE_BATCH_SEGMENTS);
            PartitionReplica leader = hosts.leader(group);
            append(leader, 0, 2);
            int away = leader.leadership().leader() % 3 + 1;
            hosts.stop(away);
            append(leader, 2, 20);
            leader.trimTo(15).get();
            await().until(() ->
                    segmentFiles(leader.leadership().leader(), group).size() == 5);
            append(leader, 20, 22);
            hosts.start(away);
            hosts.configure(group, ONE_BATCH_SEGMENTS);
            PartitionReplica back = hosts.host(away).replica(group).orElseThrow();
            await().atMost(Duration.ofMinutes(3)).until(() -> back.offsets().highWatermark() == 22);
            await().until(() -> back.offsets().logStartOffset() == 15);
            assertThat(Batches.readAll(back)).isEqualTo(Batches.readAll(leader)).hasSize(7);
            hosts.stop(away);
            hosts.start(away);
            hosts.configure(group, ONE_BATCH_SEGMENTS);
            PartitionReplica again = hosts.host(away).replica(group).orElseThrow();
            await().atMost(Duration.ofMinutes(3)).until(() -> again.offsets().highWatermark() == 22);
            assertThat(Batches.readAll(again)).isEqualTo(Batches.readAll(leader));
        }
    }

    @Test
    void aProducerWhoseBatchesWereDeletedIsKnownAfterACrash() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            UUID group = hosts.create("t", ONE_BATCH_SEGMENTS);
            PartitionReplica leader = hosts.leader(group);
            assertThat(leader.append(Batches.idempotent(7, (short) 0, 0, "v0"), Acks.MAJORITY)
                            .get())
                    .isInstanceOf(AppendOutcome.Appended.class);
            append(leader, 1, 6);
            leader.trimTo(4).get();
            await().until(() -> segmentFiles(1, group).size() == 2);
            hosts.stop(1);
            // What only a clean stop leaves.
            Path log = hosts(1).resolve(group.toString()).resolve("log");
            Files.delete(log.resolve("clean-shutdown"));
            Files.delete(log.resolve("00000000000000000006.snapshot"));
            hosts.start(1);
            assertThat(hosts.leader(group)
                            .append(Batches.idempotent(7, (short) 0, 1, "v6"), Acks.MAJORITY)
                            .get())
                    .isEqualTo(new AppendOutcome.Appended(6, 4));
        }
    }

    @Test
    void retentionIsAppliedEverywhere() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            LogConfig kept = ONE_BATCH_SEGMENTS.with(new LogConfig.Retention(true, -1, 250));
            UUID group = hosts.create("t", kept);
            PartitionReplica leader = hosts.leader(group);
            append(leader, 0, 12);
            for (int id = 1; id <= 3; id++) {
                PartitionReplica replica = hosts.host(id).replica(group).orElseThrow();
                await().atMost(Duration.ofMinutes(3)).untilAsserted(() -> {
                    assertThat(replica.offsets().logStartOffset()).isPositive();
                    assertThat(replica.status().sizeInBytes()).isLessThan(400);
                });
            }
            List<String> left = Batches.readAll(leader);
            assertThat(left.getLast()).isEqualTo("11=v11");
            // With an age limit all of them go, and appends go on.
            hosts.configure(group, ONE_BATCH_SEGMENTS.with(new LogConfig.Retention(true, 1, -1)));
            await().until(() -> leader.offsets().logStartOffset() == 12);
            append(leader, 12, 13);
        }
    }

    @Test
    void whileTheTimeIsUnknownOnlyTheSizeLimitApplies() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            hosts.timeIsKnown(false);
            UUID group = hosts.create("t", ONE_BATCH_SEGMENTS);
            PartitionReplica leader = hosts.leader(group);
            append(leader, 0, 12);

            hosts.configure(group, ONE_BATCH_SEGMENTS.with(new LogConfig.Retention(true, 1, 250)));
            await().until(() -> leader.offsets().logStartOffset() > 0);
            assertThat(leader.offsets().logStartOffset()).isLessThan(11);

            hosts.timeIsKnown(true);
            await().until(() -> leader.offsets().logStartOffset() == 12);
        }
    }

    @Test
    void aSliceInFlightOutlivesTheTrim() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            UUID group = hosts.create("t", ONE_BATCH_SEGMENTS);
            PartitionReplica leader = hosts.leader(group);
            append(leader, 0, 3);
            LogSlice slice = ((ReadOutcome.Records) leader.read(0, 1000, true)).records();
            leader.trimTo(3).get();
            await().until(() -> segmentFiles(1, group).size() == 1);
            assertThat(slice.bytes().remaining()).isEqualTo(slice.sizeInBytes());
            slice.release();
        }
    }

    private static void append(PartitionReplica leader, int from, int to) throws Exception {
        for (int i : IntStream.range(from, to).toArray()) {
            assertThat(leader.append(Batches.of("v" + i), Acks.MAJORITY).get())
                    .isInstanceOf(AppendOutcome.Appended.class);
        }
    }

    private List<Path> segmentFiles(int node, UUID group) throws IOException {
        try (Stream<Path> files =
                Files.list(hosts(node).resolve(group.toString()).resolve("log"))) {
            return files.filter(file -> file.toString().endsWith(".log")).toList();
        }
    }

    private Path hosts(int node) {
        return directory.resolve("node-" + node).resolve("partitions");
    }
}
