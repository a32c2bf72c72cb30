package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.TransactionEnd;
import io.barnabas.log.rules.TransactionEnd.ToldBy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.IsolationLevel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksIterator;

/**
 * Any file or folder of a replica vanishes while its node is down. One of three replicas is behind; the two others have
 * acknowledged more. When the one that has lost something comes back with the one that is behind, they are a majority, and must
 * not go on without what the third one has.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Execution(ExecutionMode.CONCURRENT)
@Tag("cluster")
class LostFilesTest {

    private static final LogConfig SMALL = LogConfig.DEFAULT.with(new LogConfig.Segments(600, 60_000, 100));

    private static final ProducerContext IN_TRANSACTION = new ProducerContext() {
        @Override
        public CompletableFuture<Optional<AppendOutcome.Refused>> enterTransaction() {
            return CompletableFuture.completedFuture(Optional.empty());
        }

        @Override
        public boolean isEarlierBatchMissing() {
            return false;
        }
    };

    private static final int VICTIM = 1;
    private static final int WHOLE = 2;
    private static final int BEHIND = 3;

    @TempDir
    Path directory;

    private final Map<UUID, List<String>> acknowledged = new HashMap<>();

    @Test
    void aVanishedLogDirectoryCostsNoAcknowledgedRecord() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            UUID partition = hosts.create("t", LogConfig.DEFAULT);
            // Too large for the journal, which would bring the log back.
            String large = "a".repeat(100_000);
            append(hosts.leader(partition), large);
            hosts.stop(BEHIND);
            append(hosts.leader(partition), "b");
            kill(hosts);
            TestFolders.delete(replicaOf(hosts, partition).resolve("log"));
            hosts.start(BEHIND);
            hosts.start(VICTIM);
            assertThat(failure(hosts, partition).orElseThrow()).contains("were durable");
            hosts.start(WHOLE);
            assertThat(hosts.host(WHOLE)
                            .replica(partition)
                            .orElseThrow()
                            .status()
                            .failure())
                    .isEmpty();
            assertThat(Batches.readAll(hosts.leader(partition))).containsExactly("0=" + large, "1=b");
            hosts.host(VICTIM).repair(partition).get(60, TimeUnit.SECONDS);
            hosts.awaitMembers(partition);
            assertThat(failure(hosts, partition)).isEmpty();
        }
    }

    /** One partition for each file and folder that a replica has. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whateverVanishesNothingAcknowledgedIsLost(boolean killed) throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            List<UUID> partitions = new ArrayList<>(List.of(begin(hosts)));
            int wanted =
                    TestFolders.pathsOf(replicaOf(hosts, partitions.getFirst())).size() + 6;
            while (partitions.size() < wanted) {
                partitions.add(begin(hosts));
            }
            hosts.stop(BEHIND);
            for (UUID partition : partitions) {
                PartitionReplica leader = hosts.leader(partition);
                for (int i = 0; i < 12; i++) {
                    append(leader, "later" + i);
                }
                acknowledged.put(partition, Batches.readAll(leader));
            }
            if (killed) {
                kill(hosts);
            } else {
                hosts.stop(VICTIM);
                hosts.stop(WHOLE);
            }
            Map<UUID, String> lost = new HashMap<>();
            int next = 0;
            for (Path path : TestFolders.pathsOf(replicaOf(hosts, partitions.getFirst()))) {
                UUID partition = partitions.get(next++);
                TestFolders.delete(replicaOf(hosts, partition).resolve(path));
                lost.put(partition, path.toString());
            }
            assertThat(lost).containsValues("", "log", "partition.properties", "log/start-offset");
            check(hosts, lost);
        }
    }

    @Test
    void withoutWhatItHasPromisedNoReplicaVotes() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            UUID whole = begin(hosts);
            UUID withoutLog = begin(hosts);
            hosts.stop(BEHIND);
            for (UUID partition : List.of(whole, withoutLog)) {
                append(hosts.leader(partition), "later");
                acknowledged.put(partition, Batches.readAll(hosts.leader(partition)));
            }
            kill(hosts);
            TestFolders.delete(hosts.directory(VICTIM).resolve("replicas"));
            TestFolders.delete(replicaOf(hosts, withoutLog).resolve("log"));
            hosts.start(VICTIM);
            hosts.stop(VICTIM);
            // A second start must not take what is left for a replica that has never run.
            check(hosts, Map.of(whole, "replicas", withoutLog, "replicas and log"));
            assertThat(failure(hosts, whole)).isPresent();
            assertThat(failure(hosts, withoutLog)).isPresent();
        }
    }

    /** Versions before this one did not write down up to where a log was durable. */
    @Test
    void dataOfAnOlderVersionOpensWholeAndIsGuardedFromThenOn() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {

            UUID whole = hosts.create("whole", SMALL);
            UUID empty = hosts.create("empty", SMALL);
            UUID lost = hosts.create("lost", SMALL);
            append(hosts.leader(whole), "a");
            append(hosts.leader(lost), "a");
            hosts.leader(empty);
            hosts.stop(VICTIM);
            forgetRecoveryPoints(hosts.directory(VICTIM).resolve("replicas"));
            // They also made a replica's directories before its first write.
            Files.createDirectories(replicaOf(hosts, empty).resolve("log"));
            TestFolders.delete(replicaOf(hosts, lost).resolve("log"));
            hosts.start(VICTIM);
            assertThat(failure(hosts, lost).orElseThrow()).contains("log no longer exists");
            append(hosts.leader(whole), "b");
            append(hosts.leader(empty), "b");
            assertThat(Batches.readAll(hosts.leader(whole))).containsExactly("0=a", "1=b");
            hosts.stop(VICTIM);
            TestFolders.delete(replicaOf(hosts, whole).resolve("log"));
            hosts.start(VICTIM);
            assertThat(failure(hosts, whole).orElseThrow()).contains("were durable");
            assertThat(failure(hosts, lost)).isPresent();
            assertThat(Batches.readAll(hosts.leader(empty))).containsExactly("0=b");
        }
    }

    /** An earlier release runs again for a while: it cuts logs, and leaves their recovery points as they were. */
    @Test
    void aLogThatAnEarlierReleaseHasCutGoesOn() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            hosts.haveRecoveryPoints(false);
            UUID partition = begin(hosts);
            List<String> whole = Batches.readAll(hosts.leader(partition));
            hosts.stop(VICTIM);
            Path log = replicaOf(hosts, partition).resolve("log");
            cutLastSegment(log);
            hosts.start(VICTIM);
            hosts.awaitMembers(partition);
            assertThat(failure(hosts, partition)).isEmpty();
            hosts.stop(VICTIM);
            hosts.haveRecoveryPoints(true);
            hosts.start(VICTIM);
            hosts.awaitMembers(partition);
            assertThat(failure(hosts, partition)).isEmpty();
            assertThat(Batches.readAll(hosts.leader(partition))).isEqualTo(whole);
            hosts.stop(VICTIM);
            TestFolders.delete(log);
            hosts.start(VICTIM);
            assertThat(failure(hosts, partition).orElseThrow()).contains("were durable");
        }
    }

    private static void cutLastSegment(Path log) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(log)) {
            files = all.toList();
        }
        Path last = files.stream()
                .filter(file -> file.toString().endsWith(".log"))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        for (Path file : files) {
            boolean isBehind = file.toString().endsWith(".snapshot") && file.compareTo(last) > 0;
            if (file.equals(last) || isBehind || file.endsWith("clean-shutdown")) {
                TestFolders.delete(file);
            }
        }
    }

    private static void forgetRecoveryPoints(Path states) throws Exception {
        int longerThanAnId = 2 * Long.BYTES + 1;
        try (Options options = new Options();
                RocksDB db = RocksDB.open(options, states.toString());
                RocksIterator all = db.newIterator()) {
            int found = 0;
            for (all.seekToFirst(); all.isValid(); all.next()) {
                if (all.key().length == longerThanAnId) {
                    db.delete(all.key());
                    found++;
                }
            }
            assertThat(found)
                    .as("a recovery point and a mark of its creation for each replica")
                    .isEqualTo(6);
        }
    }

    private void check(LocalHosts hosts, Map<UUID, String> lost) throws Exception {
        hosts.start(BEHIND);
        hosts.start(VICTIM);
        for (UUID partition : lost.keySet()) {
            await(lost.get(partition))
                    .atMost(Duration.ofMinutes(3))
                    .until(() -> failure(hosts, partition).isPresent()
                            || Stream.of(VICTIM, BEHIND)
                                    .anyMatch(id -> hosts.host(id)
                                            .replica(partition)
                                            .orElseThrow()
                                            .leadership()
                                            .local()));
        }
        hosts.start(WHOLE);
        for (UUID partition : lost.keySet()) {
            PartitionReplica leader = hosts.leader(partition);
            assertThat(Batches.readAll(leader))
                    .as("without %s", lost.get(partition))
                    .isEqualTo(acknowledged.get(partition));
            ReadOutcome.Records read = (ReadOutcome.Records)
                    leader.read(leader.offsets().logStartOffset(), 1 << 20, true, IsolationLevel.READ_COMMITTED);
            read.records().release();
            assertThat(read.aborted()).as("without %s", lost.get(partition)).hasSize(1);
        }
    }

    /** A partition of several segments, trimmed and with an aborted transaction, which all three replicas have. */
    private UUID begin(LocalHosts hosts) throws Exception {
        UUID partition = hosts.create("t", SMALL);
        PartitionReplica leader = hosts.leader(partition);
        for (int i = 0; i < 10; i++) {
            append(leader, "v" + i);
        }
        assertThat(leader.trimTo(8).get(60, TimeUnit.SECONDS)).isEqualTo(new TrimOutcome.Trimmed(8));
        assertThat(leader.append(Batches.transactional(1, 0, 0, "aborted"), Acks.MAJORITY, IN_TRANSACTION, () -> {})
                        .get(60, TimeUnit.SECONDS))
                .isInstanceOf(AppendOutcome.Appended.class);
        assertThat(leader.endTransaction(new TransactionEnd(1, (short) 1, false, 1, ToldBy.EPOCH))
                        .get(60, TimeUnit.SECONDS))
                .isInstanceOf(AppendOutcome.Appended.class);
        return partition;
    }

    private static void append(PartitionReplica leader, String value) throws Exception {
        assertThat(leader.append(Batches.of(value), Acks.MAJORITY).get(60, TimeUnit.SECONDS))
                .isInstanceOf(AppendOutcome.Appended.class);
    }

    private static Optional<String> failure(LocalHosts hosts, UUID partition) {
        return hosts.host(VICTIM).replica(partition).orElseThrow().status().failure();
    }

    private static Path replicaOf(LocalHosts hosts, UUID partition) {
        return hosts.directory(VICTIM).resolve("partitions").resolve(partition.toString());
    }

    /** Leaves the files of both nodes as killed processes do. */
    private void kill(LocalHosts hosts) throws IOException {
        for (int id : List.of(VICTIM, WHOLE)) {
            Path left = directory.resolve("left-" + id);
            TestFolders.copy(hosts.directory(id), left);
            hosts.stop(id);
            TestFolders.delete(hosts.directory(id));
            Files.move(left, hosts.directory(id));
        }
    }
}
