package io.barnabas.log;

import static io.barnabas.log.TieredPartition.CONFIG;
import static io.barnabas.log.TieredPartition.DAY_MS;
import static io.barnabas.log.TieredPartition.DIRECTORY;
import static io.barnabas.log.TieredPartition.MANIFEST;
import static io.barnabas.log.TieredPartition.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.OffsetQuery;
import io.barnabas.log.PartitionReplica.TimestampOffset;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.tier.ForeignWriter;
import io.barnabas.log.tier.RemoteBatches;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteSegment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The ways in which tiered storage loses records or stops for good, most of them met by users of other brokers. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("cluster")
class TieredFaultsTest {
    @TempDir
    Path directory;

    private TieredPartition tiered(int replicas, int records) throws IOException {
        TieredPartition partition = new TieredPartition(directory, replicas, CONFIG);
        partition.write(records);
        partition.awaitTiered();
        return partition;
    }

    private static void awaitOnlyListedObjects(TieredPartition partition) {
        until(() -> assertThat(partition.stored().objects().keySet())
                .containsExactlyInAnyOrderElementsOf(partition.manifest().live().stream()
                        .map(RemoteSegment::name)
                        .toList()));
    }

    /** KAFKA-20732. */
    @Test
    void aLeaderWithoutTheManifestDeletesNothingAndResetsNoConsumer() throws Exception {
        try (TieredPartition partition = tiered(1, 60)) {
            long bytes = partition.status().bytes();
            partition.hosts.configure(partition.id, CONFIG.with(new LogConfig.Retention(true, -1, bytes - 100)));
            partition.store.fail("get");
            PartitionReplica leader = partition.changeLeader();

            until(() -> assertThat(partition.status().trouble()).contains("the bucket is away"));
            assertThat(leader.read(0, 1, true))
                    .isInstanceOfSatisfying(
                            ReadOutcome.Loading.class,
                            wait -> assertThat(wait.reason()).contains("away"));
            CompletableFuture<TimestampOffset> earliest = leader.offsetFor(new OffsetQuery.Earliest());
            assertThat(leader.trimTo(30).join()).isInstanceOf(TrimOutcome.Refused.class);

            partition.store.fail();
            assertThat(earliest.join().offset()).isZero();
            partition.write(1);
            partition.awaitTiered();
            assertThat(partition.readAll())
                    .as("records in both places count once")
                    .isEqualTo(partition.written);
        }
    }

    @Test
    void aLogStartThatOnlyTheManifestHasDeletesNothing() throws Exception {
        try (TieredPartition partition = tiered(3, 50)) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> partition.manifest().endOffset() == 50);
            Manifest own = partition.manifest();
            Manifest ofClone = own.startingAt(50, System.currentTimeMillis())
                    .stamped(own.stamp().leaderEpoch(), 1, 50, false);
            ForeignWriter.write(partition.stored(), ofClone);

            partition.changeLeader();
            partition.write(1);

            until(() -> assertThat(partition.manifest().endOffset()).isEqualTo(51));
            assertThat(partition.manifest().live()).allMatch(segment -> segment.expiredMs() == 0);
            assertThat(partition.readAll()).isEqualTo(partition.written);
        }
    }

    /** KAFKA-17062, and Redpanda 8959. */
    @Test
    void aSegmentIsStoredOnlyWhenTheManifestSaysSo() throws Exception {
        try (TieredPartition partition = tiered(1, 1)) {
            for (String failing : List.of("put", "replace")) {
                long localStart = partition.leader().offsets().localStartOffset();
                partition.store.fail(failing);
                long calls = partition.store.count(failing);
                partition.write(30);
                until(() -> assertThat(partition.store.count(failing)).isGreaterThan(calls + 1));
                assertThat(partition.leader().offsets().localStartOffset()).isEqualTo(localStart);
                assertThat(partition.status().lagMs()).isPositive();

                partition.store.fail();
                partition.awaitTiered();
            }
            awaitOnlyListedObjects(partition);
            assertThat(partition.readAll()).isEqualTo(partition.written);
        }
    }

    @Test
    void writesThatTakeEffectWithoutAnAnswerDoNoHarm() throws Exception {
        try (TieredPartition partition = tiered(1, 1)) {
            AtomicInteger writes = new AtomicInteger();
            partition.store.after((call, key) -> {
                if (writes.incrementAndGet() < 8 && writes.get() % 3 == 0) {
                    throw new IOException("the answer is lost");
                }
            });
            partition.write(50);
            partition.awaitTiered();
            awaitOnlyListedObjects(partition);

            assertThat(writes.get()).isGreaterThan(6);
            assertThat(partition.readAll()).isEqualTo(partition.written);
        }
    }

    /** KAFKA-16511, and Aiven 820: an upload hangs, and its leader is replaced. */
    @Test
    void aDeposedLeaderCannotWriteTheManifestAndItsObjectsAreRemoved() throws Exception {
        try (TieredPartition partition = tiered(3, 1)) {
            CompletableFuture<Void> hanging = new CompletableFuture<>();
            CompletableFuture<Void> goOn = new CompletableFuture<>();
            partition.store.before((call, key) -> {
                if (call.equals("replace") && hanging.complete(null)) {
                    goOn.join();
                }
            });
            partition.write(30);
            hanging.get(2, TimeUnit.MINUTES);
            int old = partition.leader().leadership().leader();
            until(() -> partition.hosts.handOver(partition.id, old, old % 3 + 1));
            partition.write(30);
            partition.awaitTiered();

            long gets = partition.store.count("get");
            goOn.complete(null);
            until(() -> assertThat(partition.store.count("get")).isGreaterThan(gets));
            awaitOnlyListedObjects(partition);
            assertThat(partition.manifest().stamp().leaderEpoch())
                    .isEqualTo(partition.leader().leadership().epoch());
            assertThat(partition.readAll()).isEqualTo(partition.written);
        }
    }

    @Test
    void producersAreToldWhyWhileAnUploadHangsAndTheBacklogIsFull() throws Exception {
        try (TieredPartition partition = tiered(1, 1)) {
            partition.use(0, 3_000);
            CompletableFuture<Void> goOn = new CompletableFuture<>();
            partition.store.before((call, key) -> goOn.join());

            until(() -> assertThat(partition.send(Batches.of("x".repeat(100))))
                    .isInstanceOfSatisfying(AppendOutcome.Refused.class, refused -> {
                        assertThat(refused.reason()).isEqualTo(AppendRefusal.STORAGE_FAILED);
                        assertThat(refused.message()).contains("remote storage", "storage.max.backlog.bytes");
                    }));
            assertThat(partition.status().refusesProducers()).isTrue();

            goOn.complete(null);
            until(() -> assertThat(partition.send(Batches.of("again"))).isInstanceOf(AppendOutcome.Appended.class));
        }
    }

    /** Redpanda 26052. */
    @Test
    void uploadsGoOnAfterATrimWithinABatchThatWasNotUploaded() throws Exception {
        try (TieredPartition partition = tiered(1, 15)) {
            partition.hosts.configure(partition.id, CONFIG.with(new LogConfig.Tiering(DIRECTORY, false, -1, 0)));
            partition.send(Batches.of("a", "b", "c"));
            assertThat(partition.leader().trimTo(16).join()).isEqualTo(new TrimOutcome.Trimmed(16));
            partition.hosts.configure(partition.id, CONFIG);
            partition.written.clear();
            partition.written.addAll(List.of("16=b", "17=c"));
            partition.write(30);
            partition.awaitTiered();

            partition.changeLeader();
            assertThat(partition.readAll()).isEqualTo(partition.written);
            awaitOnlyListedObjects(partition);
        }
    }

    @Test
    void expiredRecordsLeaveTheLogAtOnceAndTheBucketLater() throws Exception {
        try (TieredPartition partition = tiered(1, 60)) {
            partition.use(DAY_MS, -1);
            long beforeMs = System.currentTimeMillis() - 1;
            partition.hosts.configure(partition.id, CONFIG.with(new LogConfig.Retention(true, -1, 5_000)));
            until(() ->
                    assertThat(partition.leader().offsets().logStartOffset()).isPositive());

            int start = (int) partition.manifest().startOffset();
            assertThat(partition.status().bytes()).isBetween(5_000L, 7_000L);
            assertThat(partition.readAll()).isEqualTo(partition.written.subList(start, 60));
            RemoteBatches earlier =
                    new RemoteBatches(partition.stored(), partition.manifest().asOf(beforeMs));
            assertThat(BatchHeader.parse(earlier.next(Long.MAX_VALUE), 0).baseOffset())
                    .isZero();

            partition.use(0, -1);
            awaitOnlyListedObjects(partition);
        }
    }

    @Test
    void uploadsKeepToTheirRate() throws Exception {
        try (TieredPartition partition = tiered(1, 1)) {
            partition.hosts.remote(node -> new RemoteStorageConfig(
                    partition.store, 200, 0, 64 << 20, -1, 5_000, partition.starts, TieredPartition.MAX_BACKOFF_MS));
            long begunNs = System.nanoTime();
            partition.write(60);
            partition.awaitTiered();

            assertThat(partition.status().bytes()).isGreaterThan(10_000);
            assertThat(Duration.ofNanos(System.nanoTime() - begunNs)).isGreaterThan(Duration.ofSeconds(2));
        }
    }

    @Test
    void uploadsGoOnWhenTheStoreRefusesToDelete() throws Exception {
        try (TieredPartition partition = tiered(1, 3)) {
            partition.store.fail("delete");
            partition.write(20);
            until(() -> assertThat(partition.status().trouble().orElse("")).contains("cannot be removed"));
            partition.write(20);
            partition.awaitTiered();

            partition.store.fail();
            awaitOnlyListedObjects(partition);
            assertThat(partition.readAll()).isEqualTo(partition.written);
        }
    }

    @Test
    void aReplicaThatLacksItsSettingsIsNotHandedTheLead() throws Exception {
        try (TieredPartition partition = tiered(3, 30)) {
            int leader = partition.leader().leadership().leader();
            int restarted = leader % 3 + 1;
            partition.hosts.stop(restarted);
            partition.hosts.open(restarted, LogConfig.DEFAULT);
            until(() ->
                    assertThat(partition.leader().followerEndOffset(restarted)).isEqualTo(30));
            partition.write(1);

            assertThat(partition.hosts.host(leader).handOver(partition.id, restarted))
                    .failsWithin(TieredPartition.TIMEOUT);
            assertThat(partition.readAll()).isEqualTo(partition.written);
        }
    }

    @Test
    void aTimeSeekDoesNotPassOverAHole() throws Exception {
        try (TieredPartition partition = tiered(1, 40)) {
            awaitOnlyListedObjects(partition);
            partition
                    .store
                    .objects()
                    .remove(DIRECTORY + "0/"
                            + partition.manifest().live().getFirst().name());
            PartitionReplica leader = partition.changeLeader();
            until(() -> assertThat(partition.status().cause()).isEqualTo(RemoteStatus.Cause.MISSING_SEGMENTS));

            assertThatThrownBy(leader.offsetFor(new OffsetQuery.AtOrAfter(0))::join)
                    .hasMessageContaining("are missing");
        }
    }

    @Test
    void aSegmentThatARepairCutsWithinAGapIsReadAndCompacted() throws Exception {
        LogConfig compacted = CONFIG.with(new LogConfig.Retention(false, -1, -1))
                .with(new LogConfig.Compaction(true, 0, 0, Long.MAX_VALUE, 0.01))
                .with(new LogConfig.Tiering(DIRECTORY, true, -1, -1));
        try (TieredPartition partition = new TieredPartition(directory, 1, compacted)) {
            partition.send(Batches.keyed("once", "first"));
            until(() -> {
                partition.send(Batches.keyed("key", "x".repeat(300)));
                assertThat(partition.manifest().cleanedTo()).isPositive();
            });
            partition.hosts.configure(partition.id, compacted.with(new LogConfig.Tiering(DIRECTORY, false, -1, -1)));
            // The local log alone loses its beginning, within the gap after the first record.
            byte[] manifest = partition.store.objects().get(MANIFEST);
            // The trim is forgotten with the manifest, as in a bucket of an early release.
            partition.hosts.remote(node -> new RemoteStorageConfig(
                    partition.store,
                    200,
                    DAY_MS,
                    64 << 20,
                    -1,
                    Long.MAX_VALUE,
                    TieredLogStarts.NONE,
                    TieredPartition.MAX_BACKOFF_MS));
            partition.leader().trimTo(2).join();
            partition.hosts.stop(1);
            assertThat(partition.store.objects().remove(MANIFEST)).isNotEqualTo(manifest);
            partition.hosts.start(1);
            partition.hosts.configure(partition.id, compacted);

            until(() -> {
                partition.send(Batches.keyed("key", "x".repeat(300)));
                assertThat(partition.manifest().cleanedTo()).isGreaterThan(2);
            });
            assertThat(partition.readAll()).startsWith("0=first").hasSizeGreaterThan(1);
        }
    }

    @Test
    void aPauseLeavesNoGap() throws Exception {
        try (TieredPartition partition = tiered(1, 20)) {
            partition.hosts.configure(partition.id, CONFIG.with(new LogConfig.Tiering(DIRECTORY, false, -1, 0)));
            partition.write(40);
            until(() -> assertThat(partition.status().pendingBytes()).isGreaterThan(6_000));
            assertThat(partition.status().trouble().orElseThrow()).contains("remote.log.copy.disable");
            assertThat(partition.status().endOffset()).isEqualTo(20);
            assertThat(partition.readAll()).isEqualTo(partition.written);

            partition.hosts.configure(partition.id, CONFIG);
            partition.awaitTiered();
            assertThat(partition.readAll()).isEqualTo(partition.written);
        }
    }

    @Test
    void anEmptyMountPointIsNotTakenForAnEmptyBucket() throws Exception {
        try (TieredPartition partition = tiered(1, 30)) {
            partition.hosts.stop(1);
            Map<String, byte[]> unmounted = Map.copyOf(partition.store.objects());
            partition.store.objects().clear();
            partition.hosts.start(1);
            partition.write(30);

            until(() -> assertThat(partition.status().trouble().orElse("")).contains("mounted"));
            assertThat(partition.store.objects()).isEmpty();
            assertThat(partition.leader().read(0, 1, true)).isInstanceOf(ReadOutcome.Loading.class);

            partition.store.objects().putAll(unmounted);
            partition.awaitTiered();
            assertThat(partition.readAll()).isEqualTo(partition.written);
        }
    }

    @Test
    void aManifestThatIsLostOrOldIsRebuiltFromTheSegments() throws Exception {
        try (TieredPartition partition = tiered(1, 25)) {
            byte[] old = partition.store.objects().get(MANIFEST);
            partition.write(40);
            partition.awaitTiered();

            for (Runnable damage : List.<Runnable>of(
                    () -> partition.store.objects().put(MANIFEST, old),
                    () -> partition.store.objects().remove(MANIFEST))) {
                partition.hosts.stop(1);
                damage.run();
                partition.hosts.start(1);
                assertThat(partition.readAll()).isEqualTo(partition.written);
                partition.awaitTiered();
            }
            awaitOnlyListedObjects(partition);
            assertThat(partition.readAll()).isEqualTo(partition.written);
        }
    }

    @Test
    void consumersWaitAtAnObjectThatIsLostOrDamagedInsteadOfSkippingIt() throws Exception {
        try (TieredPartition partition = tiered(1, 40)) {
            awaitOnlyListedObjects(partition);
            RemoteSegment second = partition.manifest().live().get(1);
            String key = DIRECTORY + "0/" + second.name();
            byte[] whole = partition.store.objects().get(key);
            byte[] damaged = whole.clone();
            // The last byte of the base offset, which the batch's own CRC does not cover.
            damaged[7] ^= 1;
            partition.store.objects().put(key, damaged);
            until(() -> assertThat(partition.leader().read(second.fromOffset(), 1, true))
                    .isInstanceOfSatisfying(
                            ReadOutcome.Loading.class,
                            wait -> assertThat(wait.reason()).contains(key, "damaged")));

            partition.store.objects().remove(key);
            partition.changeLeader();
            until(() -> assertThat(partition.status().trouble().orElse(""))
                    .contains("offsets " + second.fromOffset() + " to " + (second.toOffset() - 1) + " are missing"));
            assertThat(partition.leader().read(second.fromOffset(), 1, true)).isInstanceOf(ReadOutcome.Loading.class);

            assertThat(partition
                            .leader()
                            .offsetFor(new OffsetQuery.AtOrAfter(0))
                            .join()
                            .offset())
                    .isZero();

            partition.store.objects().put(key, whole);
            assertThat(partition.readAll()).isEqualTo(partition.written);
        }
    }

    @Test
    void recordsThatARecoveredLogLacksStayInTheBucketForARestore() throws Exception {
        LogConfig backedUp = CONFIG.with(new LogConfig.Tiering(DIRECTORY, true, -1, -1));
        try (TieredPartition partition = new TieredPartition(directory, 1, backedUp)) {
            partition.use(DAY_MS, -1);
            partition.write(30);
            until(() -> assertThat(partition.status().endOffset()).isEqualTo(30));
            long beforeMs = System.currentTimeMillis() - 1;

            // The same directory in the bucket, for a log that has lost everything.
            partition.hosts.stop(1);
            try (LocalHosts emptied = new LocalHosts(directory.resolve("emptied"), 1, FlushMode.ASYNC)) {
                UUID id = emptied.create("t", backedUp);
                emptied.leader(id);
                emptied.stop(1);
                emptied.start(1);
                PartitionReplica leader = emptied.leader(id);
                leader.append(Batches.of("new", "records"), PartitionReplica.Acks.MAJORITY)
                        .join();
                emptied.remote(node -> new RemoteStorageConfig(
                        partition.store,
                        200,
                        DAY_MS,
                        64 << 20,
                        -1,
                        Long.MAX_VALUE,
                        partition.starts,
                        TieredPartition.MAX_BACKOFF_MS));

                until(() -> assertThat(partition.manifest().endOffset()).isEqualTo(2));
                assertThat(leader.remoteStatus().orElseThrow().trouble().orElseThrow())
                        .contains("restore URL --topic ", "-before --until ");
                RemoteBatches earlier = new RemoteBatches(
                        partition.stored(), partition.manifest().asOf(beforeMs));
                while (earlier.next(Long.MAX_VALUE).hasRemaining()) {
                    assertThat(earlier.position()).isGreaterThan(0);
                }
                assertThat(earlier.position()).isEqualTo(30);
            }
        }
    }

    @Test
    void theLastRecordsOfADeletedTopicAreUploaded() throws Exception {
        try (TieredPartition partition = tiered(1, 1)) {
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
            partition.hosts.host(1).removeWithTopic(partition.id, true).join();

            assertThat(partition.manifest().endOffset()).isEqualTo(4);
        }
    }
}
