package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.replication.ReplicaHost;
import io.barnabas.log.replication.rules.Members;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.segment.ForwardingFiles;
import io.barnabas.log.segment.OpenSegments;
import io.barnabas.log.segment.SegmentFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node with more replicas than it may have open files, and than get files of a clean shutdown. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class ManyReplicasTest {

    private static final int REPLICAS = 270;

    @TempDir
    Path directory;

    private final OpenSegments limit = new OpenSegments(50);

    /** The test cuts no power, so it saves the time of the directories' syncs. */
    private final SegmentFiles files = new ForwardingFiles(SegmentFiles.direct()) {
        @Override
        public OpenSegments openSegments() {
            return limit;
        }

        @Override
        public void syncDirectory(Path path) {}
    };

    @Test
    void allAreWrittenStoppedAndGuardedAtTheNextStart() throws Exception {
        List<PartitionSpec> specs =
                IntStream.range(0, REPLICAS).mapToObj(ManyReplicasTest::spec).toList();
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC, id -> files)) {
            List<CompletableFuture<AppendOutcome>> appends = lead(hosts.host(1), specs).stream()
                    .map(replica -> replica.append(Batches.of("v" + replica.partition()), Acks.MAJORITY))
                    .toList();
            assertThat(appends).allMatch(append -> append.join() instanceof AppendOutcome.Appended);
            hosts.stop(1);
            List<PartitionSpec> onlySynced = specs.stream()
                    .filter(spec -> Files.notExists(rootOf(hosts, spec).resolve("log/clean-shutdown")))
                    .toList();
            assertThat(onlySynced).hasSize(20);
            TestFolders.delete(rootOf(hosts, onlySynced.getFirst()));

            ReplicaHost host = hosts.start(1);
            PartitionReplica lost =
                    host.replica(onlySynced.getFirst().partitionId()).orElseThrow();
            assertThat(lost.status().failure().orElseThrow()).contains("its files are missing");
            for (PartitionReplica replica : lead(host, onlySynced.subList(1, onlySynced.size()))) {
                await().atMost(Duration.ofMinutes(3))
                        .pollDelay(Duration.ZERO)
                        .until(() -> replica.offsets().highWatermark() == 1);
                assertThat(Batches.readAll(replica)).containsExactly("0=v" + replica.partition());
            }
        }
    }

    private static List<PartitionReplica> lead(ReplicaHost host, List<PartitionSpec> specs) {
        List<PartitionReplica> replicas = specs.stream().map(host::add).toList().stream()
                .map(CompletableFuture::join)
                .toList();
        await().atMost(Duration.ofMinutes(3))
                .until(() -> replicas.stream()
                        .allMatch(replica -> replica.leadership().local()));
        return replicas;
    }

    private static Path rootOf(LocalHosts hosts, PartitionSpec spec) {
        return hosts.directory(1)
                .resolve("partitions")
                .resolve(spec.partitionId().toString());
    }

    private static PartitionSpec spec(int partition) {
        return new PartitionSpec(
                UUID.randomUUID(),
                "t",
                partition,
                List.of(new PartitionSpec.Peer(1, "node-1")),
                Members.of(1, new ReplicaId(1, 1)),
                OptionalInt.of(1),
                0,
                LogConfig.DEFAULT);
    }
}
