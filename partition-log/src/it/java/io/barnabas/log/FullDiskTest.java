package io.barnabas.log;

import static io.barnabas.log.TieredPartition.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.replication.rules.LedPartition;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.SpaceStage;
import io.barnabas.log.rules.TransactionEnd;
import io.barnabas.log.segment.DiskFaults;
import io.barnabas.log.segment.ForwardingFiles;
import io.barnabas.log.segment.VolumeSize;
import io.barnabas.log.tier.StoredPartition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.IsolationLevel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Replicas with real files, on volumes whose free space the test dictates. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Execution(ExecutionMode.CONCURRENT)
@Tag("cluster")
class FullDiskTest {

    private static final long MB = 1 << 20;

    /** The reserve is 32 MB, of which a file holds 8. */
    private static final long TOTAL = 256 * MB;

    private static final Map<SpaceStage, Long> USABLE = Map.of(
            SpaceStage.AMPLE,
            200 * MB,
            SpaceStage.LOW,
            45 * MB,
            SpaceStage.FULL,
            22 * MB,
            SpaceStage.EXHAUSTED,
            2 * MB);
    private static final Duration TIMEOUT = TieredPartition.TIMEOUT;
    private static final LogConfig SMALL = LogConfig.DEFAULT.with(new LogConfig.Segments(600, Long.MAX_VALUE, 100));

    @TempDir
    Path directory;

    private final DiskFaults faults = new DiskFaults();
    private final Map<Path, Long> usable = new ConcurrentHashMap<>();
    private LocalHosts hosts;
    private UUID id;

    /** Each log directory is a volume. */
    private final class Volumes extends ForwardingFiles {
        Volumes() {
            super(faults);
        }

        @Override
        public VolumeSize volume(Path path) {
            Path root = path.endsWith("partitions") ? path.getParent() : path;
            return new VolumeSize(root, TOTAL, usable.getOrDefault(root, USABLE.get(SpaceStage.AMPLE)));
        }
    }

    private void start(int nodes, int disks, LogConfig config) throws IOException {
        hosts = new LocalHosts(directory, nodes, FlushMode.SYNC, disks, node -> new Volumes());
        id = hosts.create("t", config);
        until(() -> assertThat(send(Batches.of("first"))).isInstanceOf(AppendOutcome.Appended.class));
    }

    @AfterEach
    void stop() {
        hosts.close();
    }

    private void fill(int node, SpaceStage stage) {
        fill(node, 0, stage);
    }

    private void fill(int node, int disk, SpaceStage stage) {
        usable.put(hosts.disk(node, disk), USABLE.get(stage));
        until(() -> assertThat(hosts.host(node).directories().get(disk).stage()).isEqualTo(stage));
    }

    private AppendOutcome send(ByteBuffer batch) {
        return hosts.leader(id).append(batch, Acks.MAJORITY).join();
    }

    private void write(int records) {
        for (int i = 0; i < records; i++) {
            until(() -> assertThat(send(Batches.of("v".repeat(200)))).isInstanceOf(AppendOutcome.Appended.class));
        }
    }

    private PartitionReplica replica(int node) {
        return hosts.host(node).replica(id).orElseThrow();
    }

    private int leader() {
        return hosts.leader(id).leadership().leader();
    }

    private List<Integer> followers() {
        List<Integer> followers = new ArrayList<>(List.of(1, 2, 3));
        followers.remove(Integer.valueOf(leader()));
        return followers;
    }

    private LedPartition.Follower asLeaderSees(int node) {
        return hosts.host(leader()).led(id).orElseThrow().followers().get(node);
    }

    private void awaitNotice(int node) {
        until(() -> assertThat(asLeaderSees(node).lacksRoom()).isTrue());
    }

    private AppendOutcome.Refused assertRefusedFor(int node, AppendOutcome outcome) {
        assertThat(outcome).isInstanceOfSatisfying(AppendOutcome.Refused.class, refused -> {
            assertThat(refused.reason()).isEqualTo(AppendRefusal.STORAGE_FAILED);
            assertThat(refused.message()).contains("the disk of node " + node + " is full");
        });
        return (AppendOutcome.Refused) outcome;
    }

    private void assertMarkerIsCommitted() {
        assertThat(hosts.leader(id)
                        .endTransaction(new TransactionEnd(7, (short) 0, true, 1, TransactionEnd.ToldBy.NOTHING)))
                .succeedsWithin(TIMEOUT)
                .isInstanceOf(AppendOutcome.Appended.class);
    }

    @Test
    void uploadsGoOnWithoutKeyFiltersAndLocalOnesWaitForRoom() throws IOException {
        start(1, 1, SMALL);
        write(6);
        fill(1, SpaceStage.EXHAUSTED);
        MemoryStore store = new MemoryStore();
        MemoryLogStarts starts = new MemoryLogStarts();
        hosts.remote(node -> new RemoteStorageConfig(store, 200, 0, 64 << 20, -1, Long.MAX_VALUE, starts, 100));

        hosts.configure(
                id,
                SMALL.with(new LogConfig.Segments(600, Long.MAX_VALUE, 100, true))
                        .with(new LogConfig.Tiering(TieredPartition.DIRECTORY, true, -1, -1)));

        until(() -> assertThat(replica(1).remoteStatus().map(RemoteStatus::endOffset))
                .contains(7L));
        assertThat(StoredPartition.of(store, TieredPartition.DIRECTORY, 0)
                        .manifest()
                        .orElseThrow()
                        .manifest()
                        .live())
                .allMatch(segment -> segment.filterBytes() == 0);
        assertThat(replica(1).status().filters().orElseThrow().filterBytes()).isZero();
        fill(1, SpaceStage.AMPLE);
        until(() -> assertThat(replica(1).status().filters().orElseThrow().unfilteredBytes())
                .isLessThanOrEqualTo(600));
    }

    @Test
    void aFullDiskRefusesNewBatchesAndServesAllElse() throws Exception {
        start(1, 1, SMALL);
        assertThat(send(Batches.idempotent(5, (short) 0, 0, "a"))).isInstanceOf(AppendOutcome.Appended.class);
        fill(1, SpaceStage.FULL);

        until(() -> assertThat(assertRefusedFor(1, send(Batches.idempotent(5, (short) 0, 1, "b")))
                        .largestTopics())
                .extracting(TopicSize::topic)
                .containsExactly("t"));
        assertThat(send(Batches.idempotent(5, (short) 0, 0, "a"))).isEqualTo(new AppendOutcome.Duplicate(1, 0));
        assertThat(Batches.readAll(replica(1))).containsExactly("0=first", "1=a");
        assertMarkerIsCommitted();
        assertThat(replica(1).trimTo(1)).succeedsWithin(TIMEOUT).isEqualTo(new TrimOutcome.Trimmed(1));

        fill(1, SpaceStage.LOW);
        assertThat(send(Batches.idempotent(5, (short) 0, 1, "b"))).isEqualTo(new AppendOutcome.Appended(3, 1));
    }

    @Test
    void aLeaderOnAFullDiskHandsOverToAFollowerWithRoom() throws Exception {
        start(3, 1, SMALL);
        int full = leader();
        fill(full, SpaceStage.FULL);

        assertRefusedFor(full, send(Batches.of("refused")));
        write(1);
        assertThat(leader()).isNotEqualTo(full);
        awaitNotice(full);
        assertThat(hosts.host(leader()).led(id).orElseThrow().canLead(full)).isFalse();
    }

    @Test
    void aFollowerWithoutRoomWaitsAloneFollowsDeletionsAndCatchesUp() throws Exception {
        start(3, 1, SMALL);
        int full = followers().getFirst();
        write(9);
        until(() -> assertThat(replica(full).offsets().highWatermark()).isEqualTo(10));
        fill(full, SpaceStage.EXHAUSTED);

        write(10);
        assertThat(hosts.leader(id).trimTo(15)).succeedsWithin(TIMEOUT);
        until(() -> assertThat(replica(full).offsets().logStartOffset()).isEqualTo(10));
        assertThat(replica(full).offsets().logEndOffset()).isEqualTo(10);
        assertThat(replica(full).status().sizeInBytes()).isZero();
        assertThat(replica(full).status().failure()).isEmpty();

        fill(full, SpaceStage.AMPLE);
        until(() -> assertThat(replica(full).offsets().highWatermark()).isEqualTo(20));
        assertThat(Batches.readAll(replica(full))).isEqualTo(Batches.readAll(hosts.leader(id)));
    }

    @Test
    void withAMajorityOfFullFollowersProducersAreRefusedAndMarkersAndElectionsGoOn() throws Exception {
        start(3, 1, SMALL);
        int withRoom = leader();
        List<Integer> full = followers();
        for (int node : full) {
            until(() -> assertThat(replica(node).offsets().highWatermark()).isOne());
            fill(node, SpaceStage.EXHAUSTED);
            awaitNotice(node);
        }

        assertRefusedFor(full.getFirst(), send(Batches.of("refused")));
        assertMarkerIsCommitted();
        hosts.stop(withRoom);
        assertMarkerIsCommitted();
        assertThat(hosts.leader(id).offsets().highWatermark()).isEqualTo(3);

        full.forEach(node -> fill(node, SpaceStage.AMPLE));
        write(1);
    }

    @Test
    void theFullOneOfTwoVotersCountsAsBehindOnceItHoldsUpAProducerAndCopiesNothingOutsideTheIsr() throws Exception {
        start(2, 1, SMALL);
        int full = 3 - leader();
        fill(full, SpaceStage.FULL);
        awaitNotice(full);
        until(() -> assertThat(asLeaderSees(full).keepsUp()).isTrue());

        assertRefusedFor(full, send(Batches.of("refused")));
        assertThat(asLeaderSees(full).keepsUp()).isFalse();
        hosts.goAlone(id, new ReplicaId(3 - full, 1), Set.of(new ReplicaId(full, 1)));
        write(5);
        assertThat(replica(full).offsets().logEndOffset()).isOne();

        fill(full, SpaceStage.AMPLE);
        until(() -> assertThat(replica(full).offsets().logEndOffset()).isEqualTo(6));
        until(() -> assertThat(asLeaderSees(full).keepsUp()).isTrue());
    }

    @Test
    void aReplicaThatFoundNoSpaceOpensAgainWithWhatWasDurable() throws Exception {
        start(1, 1, SMALL);
        Path reserve = hosts.directory(1).resolve(".reserve");
        until(() -> assertThat(Files.size(reserve)).isEqualTo(8 * MB));
        PartitionReplica before = replica(1);
        usable.put(hosts.directory(1), 0L);
        faults.only(hosts.directory(1).resolve("partitions"));
        faults.failWrites(new IOException("Auf dem Gerät ist kein Speicherplatz mehr verfügbar"));

        assertThat(before.endTransaction(new TransactionEnd(7, (short) 0, true, 1, TransactionEnd.ToldBy.NOTHING)))
                .succeedsWithin(TIMEOUT)
                .isInstanceOf(AppendOutcome.Refused.class);
        until(() -> assertThat(Files.size(reserve)).isEqualTo(MB));
        assertThat(replica(1).status().failure()).isPresent();

        faults.failWrites(null);
        fill(1, SpaceStage.AMPLE);
        assertThat(Batches.readAll(hosts.leader(id))).containsExactly("0=first");
        assertThat(send(Batches.of("b"))).isEqualTo(new AppendOutcome.Appended(1, 0));
        hosts.stop(1);
        hosts.start(1);
        assertThat(Batches.readAll(hosts.leader(id))).containsExactly("0=first", "1=b");
    }

    @Test
    void aFullDirectoryGetsNeitherNewNorMovedReplicasAndHoldsUpNoOther() throws Exception {
        start(1, 2, SMALL);
        Path home = hosts.host(1).directoryOf(id).orElseThrow();
        int other = home.equals(hosts.disk(1, 0)) ? 1 : 0;
        fill(1, other, SpaceStage.FULL);

        write(1);
        assertThat(hosts.host(1).directoryOf(hosts.create("new", SMALL))).contains(home);
        assertThat(hosts.host(1).place(id, hosts.disk(1, other)))
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withMessageContaining("has room for 0");

        fill(1, other, SpaceStage.AMPLE);
        assertThat(hosts.host(1).place(id, hosts.disk(1, other))).succeedsWithin(TIMEOUT);
    }

    @Test
    void compactionWaitsWhileHalfOfTheReserveIsUsed() throws Exception {
        start(1, 1, SMALL);
        for (int i = 0; i < 20; i++) {
            send(Batches.keyed("key", "v".repeat(200)));
        }
        long size = replica(1).status().sizeInBytes();
        fill(1, SpaceStage.EXHAUSTED);
        hosts.configure(id, SMALL.with(new LogConfig.Compaction(true, 0, 0, Long.MAX_VALUE, 0.01)));

        until(() -> assertThat(hosts.host(1).cleanerStatus().failures()).isPositive());
        assertThat(replica(1).status().sizeInBytes()).isEqualTo(size);
        fill(1, SpaceStage.FULL);
        until(() -> assertThat(replica(1).status().sizeInBytes()).isLessThan(size / 2));
    }

    private void use(MemoryStore store) {
        RemoteStorageConfig remote =
                new RemoteStorageConfig(store, 200, 0, 64 << 20, -1, Long.MAX_VALUE, new MemoryLogStarts(), 100);
        hosts.remote(node -> remote);
    }

    @Test
    void aLowDiskRefusesOnlyThePartitionsWhoseUploadsAreOverdue() throws Exception {
        start(1, 1, SMALL.with(new LogConfig.Tiering(TieredPartition.DIRECTORY, true, -1, 0)));
        MemoryStore store = new MemoryStore();
        store.fail();
        use(store);
        write(6);

        fill(1, SpaceStage.LOW);
        until(() -> assertThat(send(Batches.of("v")))
                .isInstanceOfSatisfying(
                        AppendOutcome.Refused.class,
                        refused -> assertThat(refused.message()).contains("remote storage", "a disk is nearly full")));
        assertThat(hosts.leader(hosts.create("local", SMALL)).append(Batches.of("v"), Acks.MAJORITY))
                .succeedsWithin(TIMEOUT)
                .isInstanceOf(AppendOutcome.Appended.class);
        fill(1, SpaceStage.AMPLE);
        write(1);
    }

    @Test
    void aTieredPartitionOnALowDiskGivesUpLocalSegmentsEarly() throws Exception {
        start(1, 1, SMALL.with(new LogConfig.Tiering(TieredPartition.DIRECTORY, true, TieredPartition.DAY_MS, -1)));
        use(new MemoryStore());
        write(6);
        until(() -> assertThat(replica(1).remoteStatus().map(RemoteStatus::endOffset))
                .contains(7L));
        assertThat(replica(1).offsets().localStartOffset()).isZero();

        fill(1, SpaceStage.LOW);
        until(() -> assertThat(replica(1).status().segments()).isOne());
        assertThat(replica(1).offsets().logStartOffset()).isZero();
        assertThat(TieredPartition.read(replica(1), 0, 700, IsolationLevel.READ_UNCOMMITTED))
                .isInstanceOfSatisfying(
                        ReadOutcome.Records.class, read -> read.records().release());
        write(1);
    }
}
