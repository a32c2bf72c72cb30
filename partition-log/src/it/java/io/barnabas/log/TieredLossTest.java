package io.barnabas.log;

import static io.barnabas.log.TieredPartition.CONFIG;
import static io.barnabas.log.TieredPartition.DAY_MS;
import static io.barnabas.log.TieredPartition.DIRECTORY;
import static io.barnabas.log.TieredPartition.MANIFEST;
import static io.barnabas.log.TieredPartition.keyOf;
import static io.barnabas.log.TieredPartition.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.OffsetQuery;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.SweepRule;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A bucket that loses or damages objects: absence proves nothing, and no copy is deleted before its replacement is checked. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("cluster")
class TieredLossTest {
    private static final LogConfig BACKED_UP = CONFIG.with(new LogConfig.Tiering(DIRECTORY, true, -1, -1));

    @TempDir
    Path directory;

    private TieredPartition backedUp(int records) throws IOException {
        TieredPartition partition = new TieredPartition(directory, 1, BACKED_UP);
        partition.use(DAY_MS, -1);
        partition.write(records);
        partition.awaitIntactBucket();
        return partition;
    }

    private TieredPartition tiered(int records) throws IOException {
        TieredPartition partition = backedUp(records);
        partition.hosts.configure(partition.id, CONFIG);
        partition.awaitTiered();
        return partition;
    }

    private static long earliest(TieredPartition partition) {
        return partition.leader().offsetFor(new OffsetQuery.Earliest()).join().offset();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPartitionWithoutObjectsHasAHoleAndDoesNotBeginAnew(boolean hasNewLeader) throws Exception {
        try (TieredPartition partition = tiered(50)) {
            partition.leader().trimTo(3).join();
            Map<String, byte[]> late = new HashMap<>(partition.store.objects());
            late.remove(MANIFEST);
            if (hasNewLeader) {
                partition.hosts.stop(1);
            }
            partition.store.objects().keySet().removeIf(key -> key.startsWith(DIRECTORY));
            if (hasNewLeader) {
                partition.hosts.start(1);
            }
            partition.write(1);

            until(() -> assertThat(partition.status().trouble().orElse("")).contains("offsets 3 to", "are missing"));
            assertThat(earliest(partition)).isEqualTo(3);
            assertThat(partition.leader().read(3, 1, true)).isInstanceOf(ReadOutcome.Loading.class);

            partition.store.objects().putAll(late);
            assertThat(partition.readAll()).isEqualTo(partition.written.subList(3, 51));
            partition.awaitIntactBucket();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRunningLeaderWritesALostOrDamagedManifestAgain(boolean isDamaged) throws Exception {
        try (TieredPartition partition = tiered(40)) {
            if (isDamaged) {
                partition.damage(MANIFEST);
            } else {
                partition.store.objects().remove(MANIFEST);
            }
            partition.write(1);
            partition.awaitIntactBucket();
            assertThat(partition.manifest().startOffset()).isZero();
            assertThat(partition.readAll()).isEqualTo(partition.written);
        }
    }

    @Test
    void aLostManifestBringsNoTrimmedRecordsBackAndCostsNoBackupOfThem() throws Exception {
        try (TieredPartition partition = tiered(50)) {
            RemoteSegment first = partition.manifest().live().getFirst();
            partition.leader().trimTo(25).join();
            partition.hosts.stop(1);
            partition.store.objects().remove(MANIFEST);
            partition.hosts.start(1);

            assertThat(partition.readAll()).isEqualTo(partition.written.subList(25, 50));
            partition.awaitIntactBucket();
            assertThat(SweepRule.garbage(partition.manifest(), List.of(first.name())))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lost", "short", "damaged"})
    void aLocalSegmentStaysUntilItsObjectIsWhole(String fault) throws Exception {
        try (TieredPartition partition = backedUp(50)) {
            String key = keyOf(partition.manifest().live().get(1));
            switch (fault) {
                case "lost" -> partition.store.objects().remove(key);
                case "short" ->
                    partition.store.objects().computeIfPresent(key, (same, whole) -> Arrays.copyOf(whole, 300));
                default -> partition.damage(key);
            }
            partition.hosts.configure(partition.id, CONFIG);
            partition.awaitTiered();
            partition.awaitIntactBucket();
            assertThat(partition.readAll()).isEqualTo(partition.written);
        }
    }

    /** A swap between a leader's check of the store and its first write leaves a manifest in the wrong store. */
    @Test
    void anotherStoreWithAStrayManifestGetsNoRecords() throws Exception {
        try (TieredPartition partition = backedUp(1)) {
            partition.hosts.stop(1);
            Map<String, byte[]> right = new HashMap<>(partition.store.objects());
            partition.store.objects().keySet().retainAll(List.of(MANIFEST));
            partition.hosts.start(1);
            partition.hosts.configure(partition.id, CONFIG);
            partition.write(50);

            until(() -> assertThat(partition.status().trouble().orElse("")).contains("cluster.json"));
            assertThat(partition.store.objects()).containsOnlyKeys(MANIFEST);
            assertThat(partition.leader().offsets().localStartOffset()).isZero();

            partition.store.objects().putAll(right);
            partition.awaitTiered();
            assertThat(partition.readAll()).isEqualTo(partition.written);
        }
    }

    @Test
    void noRecordLeavesTheDisksBeforeTheMetadataHasTheLogStart() throws Exception {
        try (TieredPartition partition = backedUp(30)) {
            partition.starts.away(true);
            partition.hosts.configure(partition.id, CONFIG);
            until(() -> assertThat(partition.status().trouble().orElse("")).contains("the quorum is away"));
            partition.write(10);
            partition.awaitIntactBucket();
            assertThat(partition.leader().offsets().localStartOffset()).isZero();

            partition.starts.away(false);
            partition.awaitTiered();
            assertThat(partition.starts.known(DIRECTORY, 0)).hasValue(0);
        }
    }

    @Test
    void olderObjectsStayUntilTheOneThatMergesThemIsChecked() throws Exception {
        try (TieredPartition partition = backedUp(3)) {
            String small = keyOf(partition.manifest().live().getFirst());
            // Damage within the batches passes the check of the index that follows each upload.
            partition.store.storing((key, bytes) -> {
                byte[] stored = bytes.clone();
                stored[30] ^= (byte) (key.contains("/" + "0".repeat(20) + "-") ? 1 : 0);
                return Optional.of(stored);
            });
            partition.write(20);
            partition.use(0, -1);
            long lists = partition.store.count("list");
            until(() -> assertThat(partition.store.count("list")).isGreaterThan(lists + 5));
            assertThat(partition.store.objects()).containsKey(small);

            partition.store.storing((key, bytes) -> Optional.of(bytes));
            partition.awaitIntactBucket();
        }
    }

    @Test
    void damagedObjectsAreUploadedAgainAndCompactionGoesOn() throws Exception {
        try (TieredPartition partition = new TieredPartition(directory, 1, BACKED_UP)) {
            partition.use(DAY_MS, -1);
            for (int i = 0; i < 60; i++) {
                partition.send(Batches.keyed("key", "x".repeat(100)));
            }
            partition.awaitIntactBucket();
            partition.store.segments().forEach(partition::damage);
            partition.hosts.configure(
                    partition.id, BACKED_UP.with(new LogConfig.Compaction(true, 0, 0, Long.MAX_VALUE, 0.01)));
            until(() -> assertThat(partition.readAll()).hasSizeLessThan(20));
            partition.awaitIntactBucket();
        }
    }

    @Test
    void aHoldKeepsRecordsAndObjectsButAllowsATrim() throws Exception {
        LogConfig deleting = CONFIG.with(new LogConfig.Retention(true, 1, 0))
                .with(new LogConfig.Compaction(true, 0, 0, Long.MAX_VALUE, 0));
        try (TieredPartition partition = new TieredPartition(directory, 1, deleting.holdingDeletions(true))) {
            for (int i = 0; i < 30; i++) {
                partition.send(Batches.keyed("key", "x".repeat(100)));
            }
            partition.awaitIntactBucket();
            RemoteSegment first = partition.manifest().live().getFirst();
            partition.leader().trimTo(first.toOffset()).join();

            // Without the hold, two sweeps delete an object.
            long listings = partition.store.count("list");
            int written = 30;
            for (; partition.store.count("list") < listings + 4; written++) {
                partition.send(Batches.keyed("key", "x"));
                partition.awaitIntactBucket();
            }
            assertThat(partition.readAll()).hasSize(written - (int) first.toOffset());
            assertThat(partition.leader().offsets().localStartOffset()).isEqualTo(first.toOffset());
            assertThat(partition.manifest().oldestStartOffset()).isZero();
            assertThat(partition.store.count("delete")).isZero();

            partition.hosts.configure(partition.id, deleting);
            until(() -> assertThat(partition.store.segments()).doesNotContain(TieredPartition.keyOf(first)));
            until(() -> assertThat(earliest(partition)).isGreaterThan(first.toOffset()));
        }
    }

    @Test
    void aCompactedLogStaysOnTheDisksUntilItsFirstUploadIsComplete() throws Exception {
        LogConfig compacted = CONFIG.with(new LogConfig.Compaction(true, DAY_MS, DAY_MS, Long.MAX_VALUE, 0.5));
        try (TieredPartition partition = new TieredPartition(directory, 1, compacted.with(LogConfig.Tiering.OFF))) {
            for (int i = 0; i < 60; i++) {
                partition.send(Batches.keyed("key-" + i, "x".repeat(100)));
            }
            partition.store.before((call, key) -> {
                if (call.equals("put") && partition.store.segments().size() >= 2) {
                    throw new IOException("the bucket is full");
                }
            });
            partition.hosts.configure(partition.id, compacted);
            until(() -> assertThat(partition.manifest().endOffset()).isPositive());
            long puts = partition.store.count("put");
            until(() -> assertThat(partition.store.count("put")).isGreaterThan(puts + 2));
            assertThat(partition.leader().offsets().localStartOffset()).isZero();

            partition.store.fail();
            partition.awaitTiered();
        }
    }

    @Test
    void aTimeSeekWaitsForAHoleAnywhereBeforeItsResult() throws Exception {
        try (TieredPartition partition = tiered(50)) {
            long laterMs = System.currentTimeMillis() + 1;
            until(() -> assertThat(System.currentTimeMillis()).isGreaterThan(laterMs));
            partition.write(1);
            partition.store.objects().keySet().removeIf(key -> key.contains("/" + "0".repeat(20) + "-"));
            PartitionReplica leader = partition.changeLeader();
            until(() -> assertThat(partition.status().cause()).isEqualTo(RemoteStatus.Cause.MISSING_SEGMENTS));

            for (OffsetQuery query : List.of(new OffsetQuery.AtOrAfter(laterMs), new OffsetQuery.MaxTimestamp())) {
                assertThatThrownBy(leader.offsetFor(query)::join).hasMessageContaining("are missing");
            }
            leader.trimTo(partition.manifest().holes().getFirst().to()).join();
            assertThat(leader.offsetFor(new OffsetQuery.AtOrAfter(laterMs))
                            .join()
                            .offset())
                    .isEqualTo(50);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLastRecordsAreUploadedBeforeTheyAreDeleted(boolean byRetention) throws Exception {
        try (TieredPartition partition = backedUp(1)) {
            partition.hosts.remote(node -> new RemoteStorageConfig(
                    partition.store,
                    DAY_MS,
                    DAY_MS,
                    64 << 20,
                    -1,
                    Long.MAX_VALUE,
                    partition.starts,
                    TieredPartition.MAX_BACKOFF_MS));
            partition.write(3);
            long beforeMs = System.currentTimeMillis() - 1;
            if (byRetention) {
                partition.hosts.configure(partition.id, BACKED_UP.with(new LogConfig.Retention(true, 1, -1)));
            } else {
                partition.leader().trimTo(4).join();
            }
            until(() -> assertThat(partition.manifest().startOffset()).isEqualTo(4));

            Manifest then = partition.manifest().asOf(beforeMs);
            assertThat(then.startOffset()).isZero();
            assertThat(then.holes()).isEmpty();
        }
    }

    @Test
    void anOpenTransactionDoesNotCountAsBacklog() throws Exception {
        try (TieredPartition partition = new TieredPartition(directory, 1, CONFIG)) {
            partition.use(0, 3_000);
            for (int sequence = 0; sequence < 60; sequence++) {
                assertThat(partition
                                .leader()
                                .append(
                                        Batches.transactional(7, 0, sequence, "x".repeat(100)),
                                        PartitionReplica.Acks.MAJORITY,
                                        TieredReadsTest.IN_TRANSACTION,
                                        () -> {})
                                .join())
                        .isInstanceOf(AppendOutcome.Appended.class);
            }
            long bytes = partition.leader().status().sizeInBytes();
            until(() -> assertThat(partition.status().pendingBytes())
                    .isEqualTo(bytes)
                    .isGreaterThan(9_000));
            assertThat(partition.status().refusesProducers()).isFalse();
        }
    }

    @Test
    void followersOfAnIdleCompactedPartitionDoNotAskTheBucket() throws Exception {
        try (TieredPartition partition = new TieredPartition(
                directory, 2, BACKED_UP.with(new LogConfig.Compaction(true, 0, 0, Long.MAX_VALUE, 0.5)))) {
            partition.use(DAY_MS, -1);
            partition.send(Batches.keyed("key", "value"));
            until(() -> assertThat(partition.status().endOffset()).isOne());
            long gets = partition.store.count("get");
            await().during(Duration.ofSeconds(1))
                    .atMost(TieredPartition.TIMEOUT)
                    .until(() -> partition.store.count("get") == gets);
        }
    }

    @Test
    void aListingThatFailsDoesNotShowThatNothingIsLost() throws Exception {
        try (TieredPartition partition = tiered(50)) {
            assertThat(partition.leader().hasLostUploadsBelow(20).join()).isFalse();

            partition.store.fail("list");
            assertThatThrownBy(() -> partition.leader().hasLostUploadsBelow(20).join())
                    .hasMessageContaining("the bucket is away");

            partition.store.fail();
            partition.store.segments().forEach(partition.store.objects()::remove);
            until(() -> assertThat(partition
                            .leader()
                            .hasLostUploadsBelow(20)
                            .exceptionally(_ -> false)
                            .join())
                    .isTrue());
        }
    }
}
