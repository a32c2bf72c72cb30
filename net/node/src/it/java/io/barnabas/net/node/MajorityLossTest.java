package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A partition that loses two of its three replicas in a cluster of five, which goes on. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
@Execution(ExecutionMode.CONCURRENT)
class MajorityLossTest {

    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir
    Path directory;

    @Test
    void aPartitionComesBackFromOneReplicaAndThoseGivenUpDoNotMeddle() throws Exception {
        try (TestCluster nodes = new TestCluster(directory, 5)) {
            nodes.startAll();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()))) {
                await().atMost(TIMEOUT)
                        .until(() -> admin.describeCluster().nodes().get().size() == 5);
                admin.createTopics(List.of(new NewTopic(PARTITION.topic(), Map.of(0, List.of(1, 2, 3)))))
                        .all()
                        .get();
                TestRecords.produce(nodes, PARTITION, 0, 50);
                assertThat(elect(admin)).containsInstanceOf(ElectionNotNeededException.class);

                nodes.stop(1);
                nodes.stop(2);
                await().atMost(TIMEOUT).until(() -> elect(admin).isEmpty());
                await().atMost(TIMEOUT)
                        .untilAsserted(() -> assertThat(leader(admin)).isEqualTo(3));
                assertThat(partition(admin, PARTITION).replicas())
                        .extracting(Node::id)
                        .containsExactly(3);
                TestRecords.produce(nodes, PARTITION, 50, 100);

                // A majority of the group of before: it would elect a leader, and overrule the third.
                nodes.start(1);
                nodes.start(2);
                await().atMost(TIMEOUT).until(() -> isSetAside(nodes, 1) && isSetAside(nodes, 2));
                assertThat(leader(admin)).isEqualTo(3);
                admin.alterPartitionReassignments(
                                Map.of(PARTITION, Optional.of(new NewPartitionReassignment(List.of(1, 2, 3)))))
                        .all()
                        .get();
                await().atMost(TIMEOUT)
                        .until(() -> admin.listPartitionReassignments()
                                .reassignments()
                                .get()
                                .isEmpty());
                TestRecords.produce(nodes, PARTITION, 100, 150);
                nodes.stop(3);
                await().atMost(TIMEOUT)
                        .untilAsserted(() -> assertThat(leader(admin)).isIn(1, 2));
                assertThat(TestRecords.readAll(nodes, PARTITION))
                        .hasSize(150)
                        .startsWith("v0")
                        .endsWith("v149");
            }
        }
    }

    /** With {@code min.insync.replicas=1}, as with Kafka, all replicas but one may be lost, one after the other. */
    @Test
    void aPartitionGoesOnWithItsLastReplica() throws Exception {
        try (TestCluster nodes =
                new TestCluster(directory, 5, Map.of("replica.lag.time.max.ms", "1000", "min.insync.replicas", "1"))) {
            nodes.startAll();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()))) {
                await().atMost(TIMEOUT)
                        .until(() -> admin.describeCluster().nodes().get().size() == 5);
                admin.createTopics(List.of(new NewTopic(PARTITION.topic(), Map.of(0, List.of(1, 2, 3)))))
                        .all()
                        .get();
                TestRecords.produce(nodes, PARTITION, 0, 20);

                nodes.stop(1);
                TestRecords.produce(nodes, PARTITION, 20, 40);
                await().atMost(TIMEOUT)
                        .until(() -> partition(admin, PARTITION).elr().isEmpty());
                nodes.stop(2);
                TestRecords.produce(nodes, PARTITION, 40, 60);

                assertThat(leader(admin)).isEqualTo(3);
                assertThat(TestRecords.readAll(nodes, PARTITION))
                        .hasSize(60)
                        .startsWith("v0")
                        .endsWith("v59");
            }
        }
    }

    /** Well before {@code replica.lag.time.max.ms} has passed, whichever of them led. */
    @Test
    void oneOfTwoGoesOnAtOnceWithoutTheOther() throws Exception {
        TopicPartition led = new TopicPartition("pairs", 0);
        TopicPartition followed = new TopicPartition("pairs", 1);
        try (TestCluster nodes = new TestCluster(
                directory, 3, Map.of("replica.lag.time.max.ms", "600000", "min.insync.replicas", "1"))) {
            nodes.startAll();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()))) {
                await().atMost(TIMEOUT)
                        .until(() -> admin.describeCluster().nodes().get().size() == 3);
                admin.createTopics(List.of(new NewTopic(led.topic(), Map.of(0, List.of(1, 2), 1, List.of(2, 1)))))
                        .all()
                        .get();
                TestRecords.produce(nodes, led, 0, 20);
                TestRecords.produce(nodes, followed, 0, 20);

                nodes.stop(1);
                TestRecords.produce(nodes, led, 20, 40);
                TestRecords.produce(nodes, followed, 20, 40);
                nodes.start(1);
                for (TopicPartition each : List.of(led, followed)) {
                    await().atMost(TIMEOUT)
                            .until(() -> partition(admin, each).isr().size() == 2);
                }
                nodes.stop(2);
                TestRecords.produce(nodes, led, 40, 60);

                assertThat(TestRecords.readAll(nodes, led)).hasSize(60).endsWith("v59");
                assertThat(TestRecords.readAll(nodes, followed)).hasSize(40).endsWith("v39");
            }
        }
    }

    private static Optional<Throwable> elect(Admin admin) throws Exception {
        return admin.electLeaders(ElectionType.UNCLEAN, Set.of(PARTITION))
                .partitions()
                .get()
                .get(PARTITION);
    }

    private static int leader(Admin admin) throws Exception {
        Node leader = partition(admin, PARTITION).leader();
        return leader == null ? Node.noNode().id() : leader.id();
    }

    private static TopicPartitionInfo partition(Admin admin, TopicPartition partition)
            throws InterruptedException, ExecutionException {
        return admin.describeTopics(List.of(partition.topic()))
                .allTopicNames()
                .get()
                .get(partition.topic())
                .partitions()
                .get(partition.partition());
    }

    private static boolean isSetAside(TestCluster nodes, int id) throws Exception {
        try (Stream<Path> entries = Files.list(nodes.config(id).metadataDir().resolve("partitions"))) {
            return entries.map(entry -> entry.toString().endsWith(".recovered.aside"))
                    .toList()
                    .equals(List.of(true));
        }
    }
}
