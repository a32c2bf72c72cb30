package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.replication.ReplicaHost;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.segment.DiskFaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.IsolationLevel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Data disks whose syncs do not return. */
@Tag("cluster")
@Execution(ExecutionMode.CONCURRENT)
class HungDiskTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    private final List<DiskFaults> disks = List.of(new DiskFaults(), new DiskFaults());
    private LocalHosts hosts;

    /** Starts nodes with two disks each, and returns the first. */
    private ReplicaHost start(int nodes, FlushMode mode) throws IOException {
        hosts = new LocalHosts(directory, nodes, mode, 2, id -> disks.get(id - 1));
        return hosts.host(1);
    }

    @AfterEach
    void stop() {
        disks.forEach(DiskFaults::releaseSyncs);
        hosts.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aPairContinuesOnlyAfterTheMetadataHasShrunkIt(int hung) throws Exception {
        start(2, FlushMode.SYNC);
        UUID pair = hosts.create("pair", LogConfig.DEFAULT);
        UUID onOtherDisk = hosts.create("other", LogConfig.DEFAULT);
        commit(pair, "a");

        hang(hung, pair);
        hosts.leader(pair).append(Batches.of("b"), Acks.MAJORITY);
        await().atMost(TIMEOUT).until(() -> hosts.host(hung).isSuspended(pair));
        commit(onOtherDisk, "x");
        assertThat(Batches.readAll(hosts.host(3 - hung).replica(pair).orElseThrow()))
                .containsExactly("0=a");

        hosts.goAlone(pair, new ReplicaId(3 - hung, 1), Set.of(new ReplicaId(hung, 1)));
        commit(pair, "c");

        disks.get(hung - 1).releaseSyncs();
        PartitionReplica back = hosts.host(hung).replica(pair).orElseThrow();
        await().atMost(TIMEOUT).until(() -> Batches.readAll(back).equals(List.of("0=a", "1=b", "2=c")));
    }

    @Test
    void idleDisksThatAllHangAreNoticedAndSuspendNoReplica() throws Exception {
        start(2, FlushMode.SYNC).startProbes();
        hosts.host(2).startProbes();
        UUID pair = hosts.create("pair", LogConfig.DEFAULT);

        disks.forEach(DiskFaults::holdSyncs);
        for (ReplicaHost host : List.of(hosts.host(1), hosts.host(2))) {
            await().atMost(TIMEOUT).until(() -> host.hungDirectories().size() == 2);
            assertThat(host.isSuspended(pair)).isFalse();
        }
    }

    @Test
    void anIdleDiskThatTurnsReadOnlyGoesOffline() throws Exception {
        start(1, FlushMode.SYNC).startProbes();
        disks.getFirst().only(hosts.disk(1, 1));
        disks.getFirst().failWrites(new IOException("Read-only file system"));
        await().atMost(TIMEOUT).until(() -> hosts.failures().equals(List.of("disk-1, left 1")));
    }

    @Test
    void aHungDiskHoldsNoSharedMemoryAndGetsNoNewReplicas() throws Exception {
        ReplicaHost host = start(1, FlushMode.SYNC);
        UUID hung = hosts.create("hung", LogConfig.DEFAULT);
        PartitionReplica replica = hosts.leader(hung);
        hang(1, hung);
        replica.append(Batches.of("a"), Acks.MAJORITY);
        await().atMost(TIMEOUT).until(() -> disks.getFirst().heldSyncs() > 0);

        CompletableFuture<Void> released = new CompletableFuture<>();
        replica.append(Batches.of("b"), Acks.MAJORITY, ProducerContext.NONE, () -> released.complete(null));
        assertThat(released).succeedsWithin(TIMEOUT);
        assertThat(replica.append(Batches.of("refused"), Acks.MAJORITY))
                .succeedsWithin(TIMEOUT)
                .isInstanceOf(AppendOutcome.Refused.class);
        for (int i = 0; i < 3; i++) {
            assertThat(host.directoryOf(hosts.create("new-" + i, LogConfig.DEFAULT)))
                    .isNotEqualTo(host.directoryOf(hung));
        }

        disks.getFirst().releaseSyncs();
        await().atMost(TIMEOUT).untilAsserted(() -> commit(hung, "c"));
        assertThat(Batches.readAll(replica)).containsExactly("0=a", "1=b", "2=c");
    }

    @Test
    void removalsOnAHungDiskDoNotHoldUpThoseOnAnother() throws Exception {
        ReplicaHost host = start(1, FlushMode.SYNC);
        List<UUID> all = IntStream.range(0, 40)
                .mapToObj(i -> hosts.create("t" + i, LogConfig.DEFAULT))
                .toList();
        hang(1, all.getFirst());
        List<UUID> hung = all.stream()
                .filter(id -> host.directoryOf(id).equals(host.directoryOf(all.getFirst())))
                .toList();
        hung.forEach(id -> hosts.leader(id).append(Batches.of("a"), Acks.MAJORITY));
        hung.forEach(host::remove);
        await().atMost(TIMEOUT).until(() -> disks.getFirst().heldSyncs() >= 16);

        assertThat(host.remove(all.get(1))).succeedsWithin(TIMEOUT);
    }

    @Test
    void backgroundSyncsContinueOnTheOtherDisk() throws Exception {
        start(1, FlushMode.ASYNC);
        UUID hung = hosts.create("hung", LogConfig.DEFAULT);
        UUID other = hosts.create("other", LogConfig.DEFAULT);
        commit(hung, "a");
        commit(other, "a");
        hang(1, hung);
        commit(hung, "b");
        await().atMost(TIMEOUT).until(() -> !hosts.host(1).hungDirectories().isEmpty());

        long syncs = disks.getFirst().syncs();
        commit(other, "b");
        await().atMost(TIMEOUT).until(() -> disks.getFirst().syncs() > syncs);
    }

    @Test
    void aMoveToAHungDiskWaitsOrIsRefusedWhileItsReplicaRuns() throws Exception {
        ReplicaHost host = start(1, FlushMode.SYNC);
        UUID early = hosts.create("early", LogConfig.DEFAULT);
        UUID hung = hosts.create("hung", LogConfig.DEFAULT);
        UUID late = hosts.create("late", LogConfig.DEFAULT);
        Path working = host.directoryOf(early).orElseThrow();
        Path target = host.directoryOf(hung).orElseThrow();
        assertThat(host.place(late, working)).succeedsWithin(TIMEOUT);
        hang(1, hung);
        host.startProbes();
        CompletableFuture<Void> move = host.place(early, target);
        await().atMost(TIMEOUT).until(() -> !host.hungDirectories().isEmpty());

        commit(early, "a");
        assertThat(move).isNotDone();
        assertThat(host.place(late, target).exceptionNow()).hasMessageEndingWith(" hangs");
        assertThat(host.place(hung, working).exceptionNow()).hasMessageEndingWith(" hangs");

        disks.getFirst().releaseSyncs();
        assertThat(move).succeedsWithin(TIMEOUT);
    }

    @Test
    void downloadsGoToAWorkingDisk() throws Exception {
        ReplicaHost host = start(1, FlushMode.SYNC);
        useRemoteStorage();
        UUID tiered = hosts.create("t", TieredPartition.CONFIG);
        assertThat(host.place(tiered, hosts.disk(1, 0))).succeedsWithin(TIMEOUT);
        commit(tiered, "a".repeat(1_500));
        commit(tiered, "b".repeat(1_500));
        PartitionReplica replica = hosts.leader(tiered);
        await().atMost(TIMEOUT).until(() -> replica.offsets().localStartOffset() > 0);

        // Downloads prefer the replica's own disk.
        Path hung = hosts.disk(1, 0);
        disks.getFirst().holdSyncsIn(hung);
        host.startProbes();
        await().atMost(TIMEOUT).until(() -> !host.hungDirectories().isEmpty());
        FileTime changed = Files.getLastModifiedTime(hung);

        assertThat(TieredPartition.read(replica, 0, 1, IsolationLevel.READ_UNCOMMITTED))
                .isInstanceOfSatisfying(
                        ReadOutcome.Records.class, read -> read.records().release());
        assertThat(Files.getLastModifiedTime(hung)).isEqualTo(changed);
    }

    @Test
    void uploadsAndKeyFiltersContinueOnTheOtherDisk() throws Exception {
        ReplicaHost host = start(1, FlushMode.SYNC);
        useRemoteStorage();
        LogConfig plain = TieredPartition.CONFIG.with(LogConfig.Tiering.OFF);
        LogConfig filtered = plain.with(new LogConfig.Segments(2_000, Long.MAX_VALUE, 500, true));
        UUID hung = hosts.create("hung", plain);
        UUID other = hosts.create("other", plain);
        for (UUID id : List.of(hung, hung, other, other)) {
            commit(id, "a".repeat(1_500));
        }
        disks.getFirst().holdReadsAndSyncsIn(host.directoryOf(hung).orElseThrow());
        hosts.configure(hung, filtered.with(new LogConfig.Tiering("topics/hung/", true, -1, 0)));
        await().atMost(TIMEOUT).until(() -> disks.getFirst().heldSyncs() >= 2);
        host.startProbes();

        PartitionReplica replica = hosts.leader(other);
        hosts.configure(other, filtered);
        await().atMost(TIMEOUT)
                .until(() -> replica.status().sizeInBytes() > replica.status().segmentBytes());
        hosts.configure(other, filtered.with(TieredPartition.CONFIG.tiering()));
        await().atMost(TIMEOUT).until(() -> replica.offsets().localStartOffset() > 0);

        disks.getFirst().releaseSyncs();
        await().atMost(TIMEOUT).until(() -> hosts.leader(hung).offsets().localStartOffset() > 0);
    }

    @Test
    void movesBetweenOtherDisksPassOneThatHangs() throws Exception {
        hosts = new LocalHosts(directory, 1, FlushMode.SYNC, 3, _ -> disks.getFirst());
        ReplicaHost host = hosts.host(1);
        List<UUID> all = IntStream.range(0, 3)
                .mapToObj(i -> hosts.create("t" + i, LogConfig.DEFAULT))
                .toList();
        List<Path> homes =
                all.stream().map(id -> host.directoryOf(id).orElseThrow()).toList();
        hang(1, all.get(0));
        host.startProbes();
        CompletableFuture<Void> stuck = host.place(all.get(1), homes.get(0));
        CompletableFuture<Void> queued = host.place(all.get(0), homes.get(1));

        assertThat(host.place(all.get(2), homes.get(1))).succeedsWithin(TIMEOUT);
        assertThat(queued.exceptionNow()).hasMessageEndingWith(" hangs");
        assertThat(stuck).isNotDone();
    }

    @Test
    void aReplicaRunsAgainIfTheTargetHangsDuringItsPause() throws Exception {
        ReplicaHost host = start(1, FlushMode.SYNC);
        UUID moved = hosts.create("moved", LogConfig.DEFAULT);
        Path target = host.directoryOf(hosts.create("other", LogConfig.DEFAULT)).orElseThrow();
        commit(moved, "a");
        disks.getFirst().holdSyncsIn(target.resolve("partitions/" + moved + "-future/log/clean-shutdown"));
        CompletableFuture<Void> move = host.place(moved, target);
        await().atMost(TIMEOUT).until(() -> disks.getFirst().heldSyncs() > 0);
        disks.getFirst().holdSyncsIn(target);
        host.startProbes();

        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> commit(moved, "b"));

        disks.getFirst().releaseSyncs();
        assertThat(move).failsWithin(TIMEOUT).withThrowableThat().withMessageEndingWith(" hangs");
        assertThat(Batches.readAll(hosts.leader(moved))).containsExactly("0=a", "1=b");
    }

    private void useRemoteStorage() {
        RemoteStorageConfig remote = new RemoteStorageConfig(
                new MemoryStore(), 200, 0, 64 << 20, -1, Long.MAX_VALUE, new MemoryLogStarts(), 100);
        hosts.remote(_ -> remote);
    }

    private void hang(int node, UUID partition) {
        disks.get(node - 1).holdSyncsIn(hosts.host(node).directoryOf(partition).orElseThrow());
    }

    private void commit(UUID partition, String value) {
        assertThat(hosts.leader(partition).append(Batches.of(value), Acks.MAJORITY))
                .succeedsWithin(TIMEOUT)
                .isInstanceOf(AppendOutcome.Appended.class);
    }
}
