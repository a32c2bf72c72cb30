package io.barnabas.log;

import static io.barnabas.log.TieredPartition.CONFIG;
import static io.barnabas.log.TieredPartition.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.PartitionReplica.EpochEnd;
import io.barnabas.log.PartitionReplica.OffsetQuery;
import io.barnabas.log.PartitionReplica.TimestampOffset;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.TransactionEnd;
import io.barnabas.log.tier.ForeignWriter;
import io.barnabas.log.tier.RemoteBatches;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.seeds.Seeds;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A log that is partly in the object store answers as one that is all local. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("cluster")
class TieredReadsTest {
    static final ProducerContext IN_TRANSACTION = new ProducerContext() {
        @Override
        public CompletableFuture<Optional<AppendOutcome.Refused>> enterTransaction() {
            return CompletableFuture.completedFuture(Optional.empty());
        }

        @Override
        public boolean isEarlierBatchMissing() {
            return false;
        }
    };

    @TempDir
    Path directory;

    private static TimestampOffset ask(PartitionReplica replica, OffsetQuery query) {
        return replica.offsetFor(query).join();
    }

    @Test
    void allReplicasFreeTheirDisksAndEveryLeaderServesTheWholeLog() throws Exception {
        try (TieredPartition partition = new TieredPartition(directory, 3, CONFIG)) {
            partition.write(50);
            int firstEpoch = partition.leader().leadership().epoch();
            partition.changeLeader();
            partition.write(50);
            partition.awaitTiered();
            for (int node = 1; node <= 3; node++) {
                PartitionReplica replica =
                        partition.hosts.host(node).replica(partition.id).orElseThrow();
                until(() -> assertThat(replica.status().sizeInBytes()).isLessThan(4_000));
            }

            PartitionReplica leader = partition.changeLeader();
            assertThat(partition.readAll()).isEqualTo(partition.written);
            assertThat(ask(leader, new OffsetQuery.Earliest())).isEqualTo(new TimestampOffset(0, -1, firstEpoch));
            assertThat(ask(leader, new OffsetQuery.EarliestLocal()).offset()).isBetween(85L, 100L);
            assertThat(ask(leader, new OffsetQuery.LatestTiered()).offset()).isEqualTo(99);
            assertThat(ask(leader, new OffsetQuery.EarliestPendingUpload()).offset())
                    .isEqualTo(100);
            assertThat(leader.endOf(firstEpoch))
                    .as("a consumer that validates an old position")
                    .isEqualTo(new EpochEnd(firstEpoch, 50));
            assertThat(partition.send(Batches.of("one more"))).isEqualTo(new AppendOutcome.Appended(100, 0));
        }
    }

    @Test
    void timeSeeksAgreeWithALocalLogAlsoAfterATrimWithinABatch() throws Exception {
        long seed = Seeds.draw();
        SplittableRandom random = new SplittableRandom(seed);
        long now = System.currentTimeMillis();
        LogConfig config = CONFIG.with(new LogConfig.Segments(9 << 20, Long.MAX_VALUE, 4096));
        try (TieredPartition partition = new TieredPartition(directory, 1, config)) {
            PartitionReplica tiered = partition.leader();
            PartitionReplica plain =
                    partition.hosts.leader(partition.hosts.create("plain", config.with(LogConfig.Tiering.OFF)));
            for (int i = 0; i < 200; i++) {
                long around = now - 100_000 + 10 * Math.min(i, 200 - i);
                long[] times = random.longs(3, around, around + 30).toArray();
                ByteBuffer batch = io.barnabas.log.rules.Batches.at(
                        i % 9 == 0 ? CompressionType.LZ4 : CompressionType.NONE, 50_000, times);
                tiered.append(batch.duplicate(), PartitionReplica.Acks.MAJORITY).join();
                plain.append(batch, PartitionReplica.Acks.MAJORITY).join();
            }
            partition.awaitTiered();
            assertThat(tiered.offsets().localStartOffset()).isGreaterThan(350);

            for (long start : List.of(0L, 100L, 301L, 340L)) {
                assertThat(tiered.trimTo(start).join())
                        .isEqualTo(plain.trimTo(start).join());
                List<OffsetQuery> queries =
                        new ArrayList<>(List.of(new OffsetQuery.Earliest(), new OffsetQuery.MaxTimestamp()));
                random.longs(30, now - 100_050, now - 98_900)
                        .forEach(time -> queries.add(new OffsetQuery.AtOrAfter(time)));
                for (OffsetQuery query : queries) {
                    assertThat(ask(tiered, query))
                            .as("seed %d, from %d: %s", seed, start, query)
                            .isEqualTo(ask(plain, query));
                }
                assertThat(tiered.read(start - 1, 1, true)).isInstanceOf(ReadOutcome.OutOfRange.class);
            }
        }
    }

    @Test
    void anOpenTransactionHoldsUploadsBackAndAnAbortedOneStaysHidden() throws Exception {
        try (TieredPartition partition = new TieredPartition(directory, 1, CONFIG)) {
            PartitionReplica leader = partition.leader();
            partition.write(20);
            leader.append(
                            Batches.transactional(7, 0, 0, "aborted"),
                            PartitionReplica.Acks.MAJORITY,
                            IN_TRANSACTION,
                            () -> {})
                    .join();
            partition.write(40);
            until(() -> assertThat(partition.status().endOffset()).isEqualTo(20));
            until(() -> assertThat(partition.status().pendingBytes()).isGreaterThan(4_000));
            assertThat(partition.status().endOffset()).isEqualTo(20);

            leader.endTransaction(new TransactionEnd(7, (short) 1, false, 1, TransactionEnd.ToldBy.EPOCH))
                    .join();
            leader.append(
                            Batches.transactional(7, 1, 0, "kept"),
                            PartitionReplica.Acks.MAJORITY,
                            IN_TRANSACTION,
                            () -> {})
                    .join();
            partition.written.add("62=kept");
            leader.endTransaction(new TransactionEnd(7, (short) 2, true, 1, TransactionEnd.ToldBy.EPOCH))
                    .join();
            partition.write(30);
            partition.awaitTiered();

            assertThat(partition.readAll()).isEqualTo(partition.written);
        }
    }

    @Test
    void aSegmentThatIsListedUpToTheMiddleOfABatchIsNotPassedOver() throws Exception {
        try (TieredPartition partition = new TieredPartition(directory, 1, CONFIG)) {
            partition.send(Batches.of("a"));
            partition.send(Batches.of("b", "c", "d"));
            partition.write(30);
            partition.awaitTiered();
            RemoteBatches batches =
                    new RemoteBatches(partition.stored(), partition.manifest().truncatedTo(3));

            batches.next(Long.MAX_VALUE);
            assertThat(batches.position()).isOne();
            assertThatThrownBy(() -> batches.next(Long.MAX_VALUE)).hasMessageContaining("at offsets 1 to 2");
            assertThat(batches.next(1).hasRemaining()).isFalse();
        }
    }

    @Test
    void aConsumerWaitsAtAClonesBatchThatOverlapsTheNextSegmentUntilItIsTrimmed() throws Exception {
        try (TieredPartition original = new TieredPartition(directory.resolve("original"), 1, CONFIG);
                TieredPartition clone = new TieredPartition(directory.resolve("clone"), 1, CONFIG)) {
            original.write(40);
            original.awaitTiered();
            long boundary = original.manifest().live().getFirst().toOffset();
            clone.send(Batches.of("a"));
            clone.send(Batches.of(Collections.nCopies((int) boundary + 1, "b").toArray(String[]::new)));
            clone.write(30);
            clone.awaitTiered();
            RemoteSegment ofClone = clone.manifest().live().getFirst();
            String key = TieredPartition.keyOf(ofClone);
            original.hosts.stop(1);
            original.store.objects().put(key, clone.store.objects().get(key));
            ForeignWriter.write(original.stored(), original.manifest().with(ofClone.within(0, boundary), List.of()));
            original.hosts.start(1);
            PartitionReplica leader = original.leader();

            String problem = "such as a clone's, at offsets 1 to " + (boundary - 1);
            until(() -> assertThat(leader.read(1, 700, true))
                    .isInstanceOfSatisfying(
                            ReadOutcome.Loading.class,
                            loading -> assertThat(loading.reason()).contains(problem)));
            assertThat(original.status().cause()).isEqualTo(RemoteStatus.Cause.MISSING_SEGMENTS);
            assertThat(original.status().trouble().orElseThrow())
                    .contains(problem, "partition trim t:0 --before " + boundary);

            leader.trimTo(boundary).join();
            assertThat(original.readAll()).isEqualTo(original.written.subList((int) boundary, 40));
            until(() -> assertThat(original.status().cause()).isNotEqualTo(RemoteStatus.Cause.MISSING_SEGMENTS));
        }
    }

    @Test
    void recordsBehindAnOpenTransactionAreUploadedWhenTheTopicIsDeleted() throws Exception {
        try (TieredPartition partition = new TieredPartition(directory, 1, CONFIG)) {
            partition
                    .leader()
                    .append(
                            Batches.transactional(7, 0, 0, "open"),
                            PartitionReplica.Acks.MAJORITY,
                            IN_TRANSACTION,
                            () -> {})
                    .join();
            partition.write(3);
            partition.leader().remoteStatus();
            partition.hosts.host(1).removeWithTopic(partition.id, true).join();

            RemoteBatches batches = new RemoteBatches(partition.stored(), partition.manifest());
            batches.next(Long.MAX_VALUE);
            assertThat(batches.position()).isEqualTo(4);
            assertThat(batches.aborted()).containsExactly(new AbortedTransaction(7, 0, Long.MAX_VALUE));
            assertThat(partition.manifest().stamp().isFinal()).isTrue();
        }
    }

    @Test
    void recordsThatAnEarlierLeaderMayHaveCommittedCountAsLagAndAreUploadedWhenTheTopicIsDeleted() throws Exception {
        try (TieredPartition partition = new TieredPartition(directory, 3, CONFIG.withMinInsyncReplicas(3))) {
            int first = partition.leader().leadership().leader();
            int second = first % 3 + 1;
            partition.hosts.stop(second % 3 + 1);
            partition
                    .leader()
                    .append(Batches.of("a"), PartitionReplica.Acks.LEADER)
                    .join();
            partition.hosts.handOver(partition.id, first, second);
            assertThat(partition.leader().knowsHighWatermark()).isFalse();

            until(() -> {
                assertThat(partition.status().endOffset()).isZero();
                assertThat(partition.status().lagMs()).isPositive();
                assertThat(partition.manifest().stamp().highWatermark()).isOne();
            });

            partition.hosts.host(second).removeWithTopic(partition.id, true).join();
            assertThat(partition.manifest().endOffset()).isOne();
        }
    }

    /** Aiven's plugin cancelled a download with its fetch, and began it anew for ever. */
    @Test
    void aSlowDownloadOutlastsItsReadersAndKeepsToTheirLimits() throws Exception {
        try (TieredPartition partition = new TieredPartition(directory, 1, CONFIG)) {
            // No sweep downloads objects meanwhile.
            partition.use(TieredPartition.DAY_MS, -1);
            partition.write(15);
            partition.awaitTiered();
            PartitionReplica leader = partition.leader();
            CompletableFuture<Void> slow = new CompletableFuture<>();
            long checks = partition.store.count("read");
            partition.store.before((call, key) -> slow.join());

            for (int fetch = 0; fetch < 10; fetch++) {
                assertThat(leader.read(0, 1 << 20, true)).isInstanceOf(ReadOutcome.Loading.class);
                leader.whenAbove(0, () -> {}).close();
            }
            slow.complete(null);
            ((ReadOutcome.Records) TieredPartition.read(leader, 0, 1, IsolationLevel.READ_UNCOMMITTED))
                    .records()
                    .release();

            assertThat(partition.store.count("read") - checks)
                    .as("the index and the chunk")
                    .isEqualTo(2);
            assertThat(Batches.bytesOf(((ReadOutcome.Records) leader.read(0, 100, false)).records())
                            .remaining())
                    .as("only a response's first partition may exceed its limit")
                    .isZero();
        }
    }

    @Test
    void compactionReachesTheBucketAndNoDeletedKeyComesBack() throws Exception {
        LogConfig compacted = CONFIG.with(new LogConfig.Retention(false, -1, -1))
                .with(new LogConfig.Compaction(true, 0, 0, Long.MAX_VALUE, 0.01))
                .with(new LogConfig.Tiering(TieredPartition.DIRECTORY, true, -1, 6_000));
        try (TieredPartition partition =
                new TieredPartition(directory, 3, compacted.with(LogConfig.Compaction.DEFAULT))) {
            for (int i = 0; i < 100; i++) {
                partition.send(Batches.keyed("key-" + i % 20, i + "x".repeat(100)));
            }
            until(() ->
                    assertThat(partition.leader().offsets().localStartOffset()).isGreaterThan(40));
            partition.send(MemoryRecords.withRecords(
                            Compression.NONE,
                            new SimpleRecord(
                                    System.currentTimeMillis(), "key-3".getBytes(StandardCharsets.UTF_8), null))
                    .buffer());
            partition.hosts.configure(partition.id, compacted);

            until(() -> {
                partition.send(Batches.keyed("filler", "x".repeat(500)));
                List<String> all = partition.readAll(record -> StandardCharsets.UTF_8.decode(record.key()) + "="
                        + (record.hasValue()
                                ? StandardCharsets.UTF_8
                                        .decode(record.value())
                                        .toString()
                                        .replace("x", "")
                                : "gone"));
                List<String> deleted =
                        all.stream().filter(one -> one.startsWith("key-3=")).toList();
                if (!deleted.isEmpty() && !deleted.getLast().endsWith("gone")) {
                    throw new IllegalStateException("the key is back: " + deleted);
                }
                assertThat(all.stream().filter(one -> one.startsWith("key-")))
                        .containsExactlyElementsOf(IntStream.range(80, 100)
                                .filter(i -> i != 83)
                                .mapToObj(i -> "key-" + i % 20 + "=" + i)
                                .toList());
            });
            until(() -> assertThat(partition.store.segments())
                    .hasSameSizeAs(partition.manifest().segments()));
        }
    }

    @Test
    void localLogsAreCompactedOnlyAsFarAsTheBucket() throws Exception {
        LogConfig backedUp = CONFIG.with(new LogConfig.Compaction(true, 0, 0, Long.MAX_VALUE, 0.01))
                .with(new LogConfig.Tiering(TieredPartition.DIRECTORY, true, -1, -1));
        try (TieredPartition partition = new TieredPartition(directory, 2, backedUp)) {
            partition.store.fail("put");
            // A batch is refused when a busy machine causes an election.
            while (partition.leader().offsets().logEndOffset() < 100) {
                partition.send(Batches.keyed("key", "x".repeat(100)));
            }
            until(() ->
                    assertThat(partition.leader().offsets().lastStableOffset()).isEqualTo(100));
            until(() -> assertThat(partition.store.count("put")).isGreaterThan(1));
            assertThat(partition.readAll()).hasSize(100);

            partition.store.fail();
            for (int node = 1; node <= 2; node++) {
                PartitionReplica replica =
                        partition.hosts.host(node).replica(partition.id).orElseThrow();
                until(() -> assertThat(replica.status().sizeInBytes()).isLessThan(5_000));
            }
        }
    }
}
