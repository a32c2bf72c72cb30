package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.inspect.LogDump;
import io.barnabas.log.inspect.LogVerifier;
import io.barnabas.log.inspect.ReplicaPaths;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.segment.SegmentFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A replica has no files until it is written, and is still told apart from one that has lost its files. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Execution(ExecutionMode.CONCURRENT)
@Tag("cluster")
class UnwrittenReplicaTest {

    @TempDir
    Path directory;

    @Test
    void servesRestartsAndMovesWithoutFiles() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC, 2, id -> SegmentFiles.direct())) {
            UUID partition = hosts.create("t", LogConfig.DEFAULT);
            assertThat(Batches.readAll(hosts.leader(partition))).isEmpty();
            assertThat(hosts.leader(partition).status().sizeInBytes()).isZero();
            Path first = hosts.host(1).directoryOf(partition).orElseThrow();
            Path second = first.equals(hosts.disk(1, 0)) ? hosts.disk(1, 1) : hosts.disk(1, 0);
            hosts.host(1).place(partition, second).get(60, TimeUnit.SECONDS);
            hosts.stop(1);
            assertThat(first.resolve("partitions")).isEmptyDirectory();
            assertThat(second.resolve("partitions")).isEmptyDirectory();
            assertThat(ReplicaPaths.at(second)).isEmpty();

            assertThat(hosts.start(1).directoryOf(partition)).contains(second);
            append(hosts, partition, "a");
            assertThat(Batches.readAll(hosts.leader(partition))).containsExactly("0=a");
            hosts.stop(1);
            assertThat(second.resolve("partitions/" + partition + "/partition.properties"))
                    .hasContent("topic=t\npartition=0\n");
        }
    }

    @Test
    void halfMadeDirectoriesAreAnEmptyLogOnlyIfNothingWasDurable() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            List<UUID> unwritten = List.of(create(hosts), create(hosts), create(hosts));
            UUID written = create(hosts);
            append(hosts, written, "a");

            hosts.stop(1);
            Files.createDirectory(replicaOf(hosts, unwritten.get(0)));
            Files.createDirectories(replicaOf(hosts, unwritten.get(1)).resolve("log"));
            Files.createFile(replicaOf(hosts, unwritten.get(1)).resolve("partition.properties"));
            Files.createDirectories(replicaOf(hosts, unwritten.get(2)).resolve("log"));
            Files.write(replicaOf(hosts, unwritten.get(2)).resolve("log/00000000000000000000.log"), new byte[] {7});
            List<String> dumped = new ArrayList<>();
            for (ReplicaPaths replica : ReplicaPaths.at(replicaOf(hosts, unwritten.get(1)))) {
                LogVerifier.verify(replica, finding -> fail(finding.toString()));
                LogDump.dump(replica, new LogDump.Options(true, 0, Long.MAX_VALUE), (kind, item) -> dumped.add(kind));
            }
            assertThat(dumped).containsExactly("partition");
            TestFolders.delete(replicaOf(hosts, written));

            hosts.start(1);
            for (UUID partition : unwritten) {
                append(hosts, partition, "b");
                assertThat(Batches.readAll(hosts.leader(partition))).containsExactly("0=b");
                assertThat(replicaOf(hosts, partition).resolve("partition.properties"))
                        .hasContent("topic=t\npartition=0\n");
            }
            assertThat(failure(hosts, written).orElseThrow()).contains("its files are missing");
        }
    }

    @Test
    void keepsItsVotesWithoutItsPlaceAndStopsWithoutItsVotes() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            UUID partition = create(hosts);
            hosts.stop(1);
            hosts.start(1);
            int epoch = hosts.leader(partition).leadership().epoch();
            hosts.stop(1);
            Files.delete(hosts.directory(1).resolve("replica-places"));
            hosts.start(1);
            assertThat(hosts.leader(partition).leadership().epoch()).isGreaterThan(epoch);
            assertThat(hosts.leader(partition).topic()).isEqualTo("t");

            hosts.stop(1);
            TestFolders.delete(hosts.directory(1).resolve("replicas"));
            hosts.start(1);
            assertThat(failure(hosts, partition)).isPresent();
            hosts.recover(1, partition);
            append(hosts, partition, "a");
        }
    }

    private static UUID create(LocalHosts hosts) {
        return hosts.create("t", LogConfig.DEFAULT);
    }

    private static void append(LocalHosts hosts, UUID partition, String value) throws Exception {
        assertThat(hosts.leader(partition)
                        .append(Batches.of(value), Acks.MAJORITY)
                        .get(60, TimeUnit.SECONDS))
                .isInstanceOf(AppendOutcome.Appended.class);
    }

    private static Optional<String> failure(LocalHosts hosts, UUID partition) {
        return hosts.host(1).replica(partition).orElseThrow().status().failure();
    }

    private static Path replicaOf(LocalHosts hosts, UUID partition) {
        return hosts.directory(1).resolve("partitions").resolve(partition.toString());
    }
}
