package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.segment.DiskFaults;
import io.barnabas.log.segment.ForwardingFiles;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.log.upkeep.KeptReplica;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A replica whose disk or files are bad stops and says why; its node, its other replicas and its peers go on. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Execution(ExecutionMode.CONCURRENT)
@Tag("cluster")
class BrokenReplicaTest {

    private static final LogConfig SMALL = LogConfig.DEFAULT.with(new LogConfig.Segments(600, 60_000, 100));

    @TempDir
    Path directory;

    /** Of the leader's disk, while it writes. */
    enum Fault {
        FULL("No space left on device", "No space left on device"),
        WRITE("Input/output error", "Input/output error"),
        SYNC("Input/output error", "Input/output error");

        private final String error;
        private final String reason;

        Fault(String error, String reason) {
            this.error = error;
            this.reason = reason;
        }

        void strike(DiskFaults disk) {
            if (this == SYNC) {
                disk.failSyncs(new IOException(error));
            } else {
                disk.failWrites(new IOException(error));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aLeaderWhoseDiskFailsHandsOverAndNothingIsLost(Fault fault) throws Exception {
        List<DiskFaults> disks = List.of(new DiskFaults(), new DiskFaults(), new DiskFaults());
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC, id -> disks.get(id - 1))) {
            UUID group = hosts.create("t", SMALL);
            UUID other = hosts.create("other", SMALL);
            PartitionReplica leader = hosts.leader(group);
            append(leader, "a");
            append(hosts.leader(other), "x");
            int broken = leader.leadership().leader();
            DiskFaults disk = disks.get(broken - 1);
            disk.only(replicaOf(hosts, broken, group));
            fault.strike(disk);

            AppendOutcome outcome =
                    leader.append(Batches.of("b"), Acks.MAJORITY).get(60, TimeUnit.SECONDS);
            await().atMost(Duration.ofMinutes(3))
                    .until(() -> leader.status().failure().isPresent());
            assertThat(leader.status().failure().orElseThrow())
                    .contains("cannot write")
                    .contains(group.toString())
                    // A checkpoint may sync the log's directory before the writer syncs the segment.
                    .containsPattern(fault == Fault.SYNC ? "(\\d{20}\\.|/)log: " : "\\d{20}\\.log: ")
                    .contains(fault.reason);
            PartitionReplica next = hosts.leader(group);
            assertThat(next).isNotSameAs(leader);
            append(next, "c");
            List<String> values = Batches.readAll(next).stream()
                    .map(record -> record.substring(2))
                    .toList();
            assertThat(values).startsWith("a").endsWith("c");
            if (outcome instanceof AppendOutcome.Appended) {
                assertThat(values).contains("b");
            }
            assertThat(append(leader))
                    .isInstanceOfSatisfying(
                            AppendOutcome.Refused.class,
                            refused -> assertThat(refused.reason()).isEqualTo(AppendRefusal.STORAGE_FAILED));
            append(hosts.leader(other), "y");
            assertThat(hosts.host(broken).replica(other).orElseThrow().status().failure())
                    .isEmpty();
        }
    }

    @Test
    void aReadErrorStopsTheReplica() throws Exception {
        DiskFaults disk = new DiskFaults();
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC, id -> disk)) {
            UUID group = hosts.create("t", SMALL);
            PartitionReplica leader = hosts.leader(group);
            for (int i = 0; i < 20; i++) {
                append(leader, "v" + i);
            }
            disk.failReads(new IOException("Input/output error"));
            assertThat(leader.read(0, 1 << 20, true)).isInstanceOf(ReadOutcome.Unavailable.class);
            assertThat(leader.status().failure().orElseThrow())
                    .contains("cannot read")
                    .contains("00000000000000000000.log")
                    .contains("Input/output error");
        }
    }

    @Test
    void aRepairMarkThatIsWrittenSlowlyDoesNotStopTheRecoveredReplica() throws Exception {
        DiskFaults disk = new DiskFaults();
        CompletableFuture<Void> marking = new CompletableFuture<>();
        CompletableFuture<Void> mayMark = new CompletableFuture<>();
        SegmentFiles files = new ForwardingFiles(disk) {
            @Override
            public FileChannel open(Path file) throws IOException {
                if (file.endsWith("needs-repair")) {
                    marking.complete(null);
                    mayMark.join();
                }
                return super.open(file);
            }
        };
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC, id -> files)) {
            UUID group = hosts.create("t", SMALL);
            PartitionReplica leader = hosts.leader(group);
            append(leader, "a");
            disk.only(replicaOf(hosts, 1, group).resolve("log").resolve("00000000000000000000.log"));
            disk.failSyncs(new IOException("Input/output error"));
            // A checkpoint may meet the fault before this record is acknowledged.
            AppendOutcome outcome =
                    leader.append(Batches.of("b"), Acks.MAJORITY).get(60, TimeUnit.SECONDS);
            marking.get(3, TimeUnit.MINUTES);
            disk.failSyncs(null);

            // A recovery that does not wait for the mark ends within this time.
            mayMark.completeOnTimeout(null, 2, TimeUnit.SECONDS);
            hosts.recover(1, group);
            mayMark.complete(null);
            hosts.stop(1);

            assertThat(hosts.start(1).replica(group).orElseThrow().status().failure())
                    .isEmpty();
            List<String> records = Batches.readAll(hosts.leader(group));
            assertThat(records).startsWith("0=a");
            if (outcome instanceof AppendOutcome.Appended) {
                assertThat(records).containsExactly("0=a", "1=b");
            }
        }
    }

    @Test
    void aReplicaWhoseSyncFailedStaysDownUntilItIsRepaired() throws Exception {
        List<DiskFaults> disks = List.of(new DiskFaults(), new DiskFaults(), new DiskFaults());
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC, id -> disks.get(id - 1))) {
            UUID group = hosts.create("t", SMALL);
            PartitionReplica leader = hosts.leader(group);
            append(leader, "a");
            int broken = leader.leadership().leader() % 3 + 1;
            DiskFaults disk = disks.get(broken - 1);
            // The disk fails once and is well again: what it has lost by then it does not tell.
            disk.failSyncs(new IOException("Input/output error"));
            disk.only(replicaOf(hosts, broken, group).resolve("log").resolve("00000000000000000000.log"));
            append(leader, "b");
            PartitionReplica failed = hosts.host(broken).replica(group).orElseThrow();
            Path mark = replicaOf(hosts, broken, group).resolve("log").resolve("needs-repair");
            await().atMost(Duration.ofMinutes(3)).until(() -> Files.exists(mark));
            disk.failSyncs(null);
            hosts.stop(broken);
            hosts.start(broken);
            assertThat(failed).isNotSameAs(hosts.host(broken).replica(group).orElseThrow());
            assertThat(hosts.host(broken)
                            .replica(group)
                            .orElseThrow()
                            .status()
                            .failure()
                            .orElseThrow())
                    .contains("Input/output error")
                    .contains("repaired");
            append(hosts.leader(group), "c");
        }
    }

    /** What a start may find in the files of one of two replicas. */
    enum Damage {
        MISSING_SEGMENT("00000000000000000000.log") {
            @Override
            void strike(Path replica) throws IOException {
                Files.delete(replica.resolve("log").resolve("00000000000000000000.log"));
            }
        },
        SHORT_SEGMENT("00000000000000000000.log") {
            @Override
            void strike(Path replica) throws IOException {
                try (FileChannel file = FileChannel.open(
                        replica.resolve("log").resolve("00000000000000000000.log"), StandardOpenOption.WRITE)) {
                    file.truncate(file.size() - 5);
                }
            }
        };

        private final String told;

        Damage(String told) {
            this.told = told;
        }

        abstract void strike(Path replica) throws IOException;
    }

    @ParameterizedTest
    @EnumSource
    void aStartWithOneBrokenReplicaStartsTheOthers(Damage damage) throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            UUID group = hosts.create("t", SMALL);
            UUID other = hosts.create("other", SMALL);
            for (int i = 0; i < 20; i++) {
                append(hosts.leader(group), "v" + i);
                append(hosts.leader(other), "v" + i);
            }
            hosts.stop(1);
            damage.strike(replicaOf(hosts, 1, group));
            hosts.start(1);
            PartitionReplica broken = hosts.host(1).replica(group).orElseThrow();
            assertThat(broken.status().failure().orElseThrow())
                    .contains("cannot be opened")
                    .contains(damage.told);
            append(hosts.leader(other), "more");
            assertThat(Batches.readAll(hosts.leader(other))).hasSize(21);
            assertThat(broken.leadership().local()).isFalse();
            assertThat(append(broken)).isInstanceOf(AppendOutcome.Refused.class);
        }
    }

    @Test
    void aCleanStopLeavesASnapshotAndNothingToCheck() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            UUID group = hosts.create("t", SMALL);
            for (int i = 0; i < 20; i++) {
                append(hosts.leader(group), "v" + i);
            }
            hosts.stop(1);
            hosts.start(1);
            PartitionReplica replica = hosts.host(1).replica(group).orElseThrow();
            assertThat(replica.offsets().highWatermark())
                    .as("known before any election")
                    .isEqualTo(20);
            assertThat(((KeptReplica) replica)
                            .segments()
                            .orElseThrow()
                            .recovery()
                            .clean())
                    .isTrue();
            assertThat(Batches.readAll(replica)).hasSize(20);
        }
    }

    @Test
    void aBitThatFlippedInTheLogIsFoundWhenItsBatchIsRead() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            UUID group = hosts.create("t", SMALL);
            append(hosts.leader(group), "v");
            hosts.stop(1);
            Path replica = replicaOf(hosts, 1, group);
            // As after a crash: what no snapshot and no clean stop vouches for is checked.
            Files.delete(replica.resolve("log").resolve("clean-shutdown"));
            Files.delete(newest(replica.resolve("log"), "00000000000000000001"));
            flip(replica.resolve("log").resolve("00000000000000000000.log"));
            hosts.start(1);
            PartitionReplica found = hosts.host(1).replica(group).orElseThrow();
            assertThat(found.status().failure().isPresent() || found.offsets().logEndOffset() == 0)
                    .as("the damaged batch is not served")
                    .isTrue();
        }
    }

    @Test
    void aLeaderWhoseDiskStandsStillHoldsNobodyUp() throws Exception {
        List<DiskFaults> disks = List.of(new DiskFaults(), new DiskFaults(), new DiskFaults());
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC, id -> disks.get(id - 1))) {
            UUID group = hosts.create("t", SMALL);
            PartitionReplica leader = hosts.leader(group);
            append(leader, "a");
            DiskFaults disk = disks.get(leader.leadership().leader() - 1);
            disk.holdSyncs();
            try {
                append(leader, "b");
                await().atMost(Duration.ofMinutes(3)).until(() -> hosts.leader(group) != leader);
                append(hosts.leader(group), "c");
            } finally {
                disk.releaseSyncs();
            }
            await().atMost(Duration.ofMinutes(3)).until(() -> leader.offsets().highWatermark() == 3);
            assertThat(Batches.readAll(leader)).containsExactly("0=a", "1=b", "2=c");
        }
    }

    @Test
    void aLeaderWhoseBackgroundSyncHangsResigns() throws Exception {
        List<DiskFaults> disks = List.of(new DiskFaults(), new DiskFaults(), new DiskFaults());
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.ASYNC, id -> disks.get(id - 1))) {
            UUID group = hosts.create("t", LogConfig.DEFAULT);
            PartitionReplica leader = hosts.leader(group);
            append(leader, "a");
            await().until(() -> Batches.readAll(leader).size() == 1);
            int node = leader.leadership().leader();
            Path disk = hosts.host(node).directoryOf(group).orElseThrow();
            disks.get(node - 1).holdSyncs();
            try {
                append(leader, "b");
                await().atMost(Duration.ofMinutes(1)).until(() -> hosts.leader(group) != leader);
                append(hosts.leader(group), "c");
                assertThat(hosts.host(node).isSlow(disk)).isTrue();
            } finally {
                disks.get(node - 1).releaseSyncs();
            }
            await().atMost(Duration.ofMinutes(1)).until(() -> !hosts.host(node).isSlow(disk));
        }
    }

    @ParameterizedTest
    @CsvSource({"3, 1", "1, 3"})
    void aLeaderWhoseBackgroundSyncHangsStaysIfTheOthersCannotCommit(int hungDisks, int minInsync) throws Exception {
        List<DiskFaults> disks = List.of(new DiskFaults(), new DiskFaults(), new DiskFaults());
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.ASYNC, id -> disks.get(id - 1))) {
            UUID group = hosts.create("t", LogConfig.DEFAULT.withMinInsyncReplicas(minInsync));
            PartitionReplica leader = hosts.leader(group);
            int node = leader.leadership().leader();
            Path disk = hosts.host(node).directoryOf(group).orElseThrow();
            await().until(() -> leader.commitStatus().orElseThrow().reached().size() == 3);
            append(leader, "a");
            await().until(() -> Batches.readAll(leader).size() == 1);
            for (int i = 0; i < hungDisks; i++) {
                disks.get((node - 1 + i) % 3).holdSyncs();
            }
            try {
                append(leader, "b");
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> hosts.host(node).isSlow(disk));
                await().during(Duration.ofSeconds(1))
                        .until(() -> leader.leadership().local());
                append(leader, "c");
            } finally {
                disks.forEach(DiskFaults::releaseSyncs);
            }
        }
    }

    private static Path newest(Path folder, String prefix) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix)
                            && !file.toString().endsWith(".md5"))
                    .sorted()
                    .toList()
                    .getLast();
        }
    }

    private static void flip(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 0x10;
        Files.write(file, bytes);
    }

    private static Path replicaOf(LocalHosts hosts, int id, UUID group) {
        return hosts.directory(id).resolve("partitions").resolve(group.toString());
    }

    private static AppendOutcome append(PartitionReplica replica) throws Exception {
        return replica.append(Batches.of("refused"), Acks.MAJORITY).get(60, TimeUnit.SECONDS);
    }

    private static void append(PartitionReplica replica, String value) throws Exception {
        ByteBuffer batch = Batches.of(value);
        assertThat(replica.append(batch, Acks.MAJORITY).get(60, TimeUnit.SECONDS))
                .isInstanceOf(AppendOutcome.Appended.class);
    }
}
