package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.net.node.data.DataDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes erase the files that other replicas or a deletion have made unnecessary, and no others. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("cluster")
class ErasureClusterTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final TopicPartition ONLY = new TopicPartition("only", 0);
    private static final TopicPartition DELETED = new TopicPartition("deleted", 0);

    @TempDir
    Path directory;

    @Test
    void aDiskThatReturnsServesItsOnlyReplicaAndErasesTheRest() throws Exception {
        try (TestCluster nodes = new TestCluster(directory, 2, 1, Map.of("balance.mode", "off"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()))) {
            nodes.startAll();
            for (TopicPartition partition : List.of(ONLY, DELETED)) {
                admin.createTopics(List.of(new NewTopic(partition.topic(), Map.of(0, List.of(2)))))
                        .all()
                        .get();
                TestRecords.produce(nodes, partition, 0, 3);
            }
            Path data = nodes.config(2).metadataDir();
            nodes.stop(2);
            Path realDisk = Files.move(data, directory.resolve("unmounted"));
            DataDirectories.format(nodes.config(2), nodes.clusterId());
            nodes.start(2);
            admin.deleteTopics(List.of(DELETED.topic())).all().get();
            nodes.stop(2);
            Utils.delete(data.toFile());
            Files.move(realDisk, data);
            nodes.start(2);
            assertThat(TestRecords.readAll(nodes, ONLY)).containsExactly("v0", "v1", "v2");

            admin.alterPartitionReassignments(Map.of(ONLY, Optional.of(new NewPartitionReassignment(List.of(1)))))
                    .all()
                    .get();
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(replicasIn(data)).isEmpty());
            assertThat(TestRecords.readAll(nodes, ONLY)).containsExactly("v0", "v1", "v2");
        }
    }

    @Test
    void aClusterThatIsFoundedAgainWithItsIdKeepsTheOldRecords() throws Exception {
        try (TestCluster nodes = new TestCluster(directory, 1)) {
            nodes.startAll();
            TestRecords.produce(nodes, ONLY, 0, 3);
            nodes.stop(1);
            Path data = nodes.config(1).metadataDir();
            Path old = Files.move(data, directory.resolve("old"));
            DataDirectories.format(nodes.config(1), nodes.clusterId());
            nodes.start(1);
            nodes.stop(1);
            Utils.delete(data.resolve("partitions").toFile());
            Files.move(old.resolve("partitions"), data.resolve("partitions"));
            nodes.start(1);
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(replicasIn(data))
                            .singleElement()
                            .asString()
                            .endsWith(".unlisted.aside"));
            assertThat(replicasIn(data).getFirst().resolve("log/00000000000000000000.log"))
                    .isNotEmptyFile();
        }
    }

    @Test
    void aReplacedReplicaIsKeptIfAnOutdatedDiskHasMadeTheOthersLoseItsRecords() throws Exception {
        Map<String, String> settings = Map.of("balance.mode", "off", "replica.lag.time.max.ms", "600000");
        try (TestCluster nodes = new TestCluster(directory, 3, 1, settings);
                Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()))) {
            nodes.startAll();
            admin.createTopics(List.of(new NewTopic(ONLY.topic(), Map.of(0, List.of(3, 2, 1)))
                            .configs(Map.of("min.insync.replicas", "3"))))
                    .all()
                    .get();
            TestRecords.produce(nodes, ONLY, 0, 3);
            nodes.stopAll();
            for (int node : List.of(1, 2)) {
                copy(nodes.config(node).metadataDir(), directory.resolve("snapshot-" + node));
            }
            nodes.startAll();
            TestRecords.produce(nodes, ONLY, 3, 6);
            nodes.stopAll();
            for (int node : List.of(1, 2)) {
                for (String name : List.of("partitions", "replicas", "journal")) {
                    Path files = nodes.config(node).metadataDir().resolve(name);
                    Utils.delete(files.toFile());
                    Files.move(directory.resolve("snapshot-" + node).resolve(name), files);
                }
            }
            nodes.start(1, 2);

            admin.alterPartitionReassignments(Map.of(ONLY, Optional.of(new NewPartitionReassignment(List.of(1, 2)))))
                    .all()
                    .get();
            await().atMost(TIMEOUT)
                    .until(() -> admin.listPartitionReassignments()
                            .reassignments()
                            .get()
                            .isEmpty());
            assertThat(TestRecords.readAll(nodes, ONLY)).containsExactly("v0", "v1", "v2");

            nodes.start(3);

            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(replicasIn(nodes.config(3).metadataDir()))
                            .singleElement()
                            .asString()
                            .endsWith(".diverged.aside"));
        }
    }

    static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    private static List<Path> replicasIn(Path data) throws IOException {
        try (Stream<Path> entries = Files.list(data.resolve("partitions"))) {
            return entries.toList();
        }
    }
}
