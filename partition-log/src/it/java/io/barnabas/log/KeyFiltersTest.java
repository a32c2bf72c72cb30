package io.barnabas.log;

import static io.barnabas.log.TieredPartition.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.filter.SearchedLog;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.rules.SearchTerm;
import io.barnabas.log.rules.TransactionEnd;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.seeds.LiveFiles;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.record.internal.CompressionType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Key filters of running replicas, on their disks and in the remote storage. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("cluster")
class KeyFiltersTest {
    private static final LogConfig.Segments FILTERED = new LogConfig.Segments(2_000, Long.MAX_VALUE, 500, true);
    private static final LogConfig TIERED = TieredPartition.CONFIG.with(FILTERED);

    @TempDir
    Path temp;

    private static List<OffsetRange> search(PartitionReplica replica, SearchTerm term) {
        return SearchedLog.candidates(
                replica.offsets().logStartOffset(),
                replica.offsets().highWatermark(),
                within -> replica.lastCandidates(term, within.from(), within.to()));
    }

    /** Writes records whose keys are their offsets, about ten to a segment. */
    private static void write(TieredPartition partition, int records) {
        for (int i = 0; i < records; i++) {
            partition.send(Batches.keyed("key-" + partition.leader().offsets().logEndOffset(), "v".repeat(120)));
        }
    }

    private static long filterFileBytes(Path directory) throws IOException {
        return LiveFiles.in(directory.resolve("partitions")).stream()
                .filter(file -> file.toString().endsWith(".filter"))
                .mapToLong(file -> file.toFile().length())
                .sum();
    }

    @Test
    void everyReplicaHasFiltersWhileTheTopicAsksForThem() throws IOException {
        LogConfig plain = TieredPartition.CONFIG.with(LogConfig.Tiering.OFF);
        try (TieredPartition partition = new TieredPartition(temp, 2, plain)) {
            write(partition, 55);
            assertThat(search(partition.leader(), SearchedLog.ABSENT)).containsExactly(new OffsetRange(0, 55));

            partition.hosts.configure(partition.id, plain.with(FILTERED));
            for (int node : List.of(1, 2)) {
                PartitionReplica replica =
                        partition.hosts.host(node).replica(partition.id).orElseThrow();
                until(() -> assertThat(replica.status().filters())
                        .hasValueSatisfying(
                                filters -> assertThat(filters.unfilteredBytes()).isBetween(1L, 2_000L)));
                assertThat(search(replica, SearchedLog.key("key-15")))
                        .containsExactly(
                                new OffsetRange(50, replica.offsets().highWatermark()), new OffsetRange(10, 20));
                assertThat(replica.status().sizeInBytes() - replica.status().segmentBytes())
                        .isEqualTo(filterFileBytes(partition.hosts.directory(node)));
            }

            partition.hosts.configure(partition.id, plain);
            until(() -> assertThat(filterFileBytes(partition.hosts.directory(1))
                            + filterFileBytes(partition.hosts.directory(2)))
                    .isZero());
        }
    }

    @Test
    void filtersMoveWithTheirReplica() throws IOException {
        try (LocalHosts hosts = new LocalHosts(temp, 1, FlushMode.ASYNC, 2, node -> SegmentFiles.direct())) {
            UUID id = hosts.create("t", LogConfig.DEFAULT.with(FILTERED));
            for (int i = 0; i < 2; i++) {
                hosts.leader(id)
                        .append(Batches.keyed("key", "v".repeat(1_500)), PartitionReplica.Acks.MAJORITY)
                        .join();
            }
            until(() ->
                    assertThat(search(hosts.leader(id), SearchedLog.ABSENT)).containsExactly(new OffsetRange(1, 2)));
            Path from = hosts.host(1).directoryOf(id).orElseThrow();
            Path to = hosts.disk(1, from.equals(hosts.disk(1, 0)) ? 1 : 0);
            long bytes = filterFileBytes(from);

            hosts.host(1).place(id, to).join();

            until(() -> assertThat(hosts.host(1).directoryOf(id)).contains(to));
            // The move rolls the open segment, which then gets a filter too.
            assertThat(filterFileBytes(to)).isPositive().isGreaterThanOrEqualTo(bytes);
            until(() -> {
                assertThat(hosts.leader(id).offsets().highWatermark()).isEqualTo(2);
                assertThat(search(hosts.leader(id), SearchedLog.ABSENT)).isEmpty();
            });
        }
    }

    @Test
    void aSearchDownloadsOnlyWhatMayMatchOrHasNoFilter() throws IOException {
        try (TieredPartition partition =
                new TieredPartition(temp, 1, TIERED.with(new LogConfig.Segments(2_000, Long.MAX_VALUE, 500)))) {
            write(partition, 11);
            partition.awaitTiered();
            assertThat(partition.manifest().live()).allMatch(segment -> segment.filterBytes() == 0);
            assertThat(filterFileBytes(partition.hosts.directory(1))).isZero();
            partition.hosts.configure(partition.id, TIERED);
            write(partition, 54);
            partition.awaitTiered();
            RemoteSegment damaged = partition.manifest().segmentAt(45).orElseThrow();
            partition.store.objects().get(TieredPartition.keyOf(damaged))[damaged.recordBytes() + 30] ^= 1;
            // A new leader that rebuilds the manifest finds the filters by the objects alone.
            partition.hosts.stop(1);
            partition.store.objects().remove(TieredPartition.MANIFEST);
            partition.hosts.start(1);
            partition.awaitIntactBucket();
            PartitionReplica leader = partition.leader();

            List<OffsetRange> found = search(leader, SearchedLog.key("key-25"));

            assertThat(List.of(0L, 9L, 25L, 45L)).allMatch(offset -> SearchedLog.has(found, offset));
            assertThat(List.of(15L, 35L, 55L)).noneMatch(offset -> SearchedLog.has(found, offset));
            until(() -> {
                ReadOutcome read = leader.readBelow(25, 26, 1 << 20, IsolationLevel.READ_COMMITTED);
                assertThat(read)
                        .isInstanceOfSatisfying(
                                ReadOutcome.Records.class,
                                records -> records.records().release());
            });
            assertThat(partition.hosts.host(1).cachedRemoteBytes())
                    .as("the weight of one chunk")
                    .isEqualTo(1 << 20);
        }
    }

    @Test
    void noKeyOrHeaderOfATieredLogIsMissed() throws Exception {
        Seeds.run("tiered key filters", 1, this::run);
    }

    private void run(SplittableRandom random) throws IOException {
        try (TieredPartition partition = new TieredPartition(Files.createTempDirectory(temp, "hosts"), 1, TIERED)) {
            for (int step = 0; step < 4; step++) {
                append(partition, random, step);
                if (step == 2) {
                    partition.hosts.configure(
                            partition.id, TIERED.with(new LogConfig.Compaction(true, 1, 0, Long.MAX_VALUE, 0)));
                    until(() -> assertThat(partition.manifest().cleanedTo()).isPositive());
                } else if (random.nextBoolean()) {
                    partition.leader().trimTo(random.nextLong(20)).join();
                } else {
                    partition.changeLeader();
                }
                checkNoneIsMissed(partition);
            }
            partition.awaitTiered();
            checkNoneIsMissed(partition);
            PartitionReplica.Offsets offsets = partition.leader().offsets();
            assertThat(SearchedLog.offsetsIn(search(partition.leader(), SearchedLog.ABSENT)))
                    .isLessThan((offsets.highWatermark() - offsets.logStartOffset()) / 3);
        }
    }

    private static void append(TieredPartition partition, SplittableRandom random, int producer) {
        PartitionReplica leader = partition.leader();
        leader.append(
                        Batches.transactional(producer, 0, 0, "value"),
                        PartitionReplica.Acks.MAJORITY,
                        TieredReadsTest.IN_TRANSACTION,
                        () -> {})
                .join();
        for (int i = 0; i < 15; i++) {
            CompressionType codec = CompressionType.values()[random.nextInt(CompressionType.values().length)];
            assertThat(partition.send(io.barnabas.log.rules.Batches.of(codec, SearchedLog.records(random, false))))
                    .isInstanceOf(AppendOutcome.Appended.class);
        }
        TransactionEnd end =
                new TransactionEnd(producer, (short) 1, random.nextBoolean(), 1, TransactionEnd.ToldBy.EPOCH);
        assertThat(leader.endTransaction(end).join()).isInstanceOf(AppendOutcome.Appended.class);
    }

    private static void checkNoneIsMissed(TieredPartition partition) throws IOException {
        PartitionReplica leader = partition.leader();
        List<Map.Entry<Long, List<SearchTerm>>> records =
                partition.readAll(record -> Map.entry(record.offset(), SearchedLog.termsOf(record)));
        for (Map.Entry<Long, List<SearchTerm>> record : records) {
            for (SearchTerm term : record.getValue()) {
                if (!SearchedLog.has(search(leader, term), record.getKey())) {
                    assertThat(partition.readAll(each -> each.offset()))
                            .as("offsets that compaction has left, of which a search has missed one")
                            .doesNotContain(record.getKey());
                }
            }
        }
    }
}
