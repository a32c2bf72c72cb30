package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Topics that are made while one node of three is away. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class TopicsWhileAwayTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir
    Path directory;

    @Test
    void serveAtOnceAndAreWholeWhenTheNodeIsBack() throws Exception {
        try (TestCluster nodes = new TestCluster(directory, 3);
                Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()))) {
            nodes.startAll();
            nodes.stop(3);
            admin.createTopics(List.of(new NewTopic("made", Optional.of(2), Optional.empty())))
                    .all()
                    .get();
            admin.createPartitions(Map.of("made", NewPartitions.increaseTo(3)))
                    .all()
                    .get();
            for (int partition = 0; partition < 3; partition++) {
                TestRecords.produce(nodes, new TopicPartition("made", partition), 0, 10);
            }
            // A producer's own topic.
            TestRecords.produce(nodes, new TopicPartition("auto", 0), 0, 10);
            assertThat(partitions(admin, "made")).allSatisfy(partition -> {
                assertThat(partition.replicas()).extracting(Node::id).containsExactlyInAnyOrder(1, 2, 3);
                assertThat(partition.replicas().getFirst().id()).isNotEqualTo(3);
            });

            nodes.start(3);
            await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
                for (String topic : List.of("made", "auto")) {
                    assertThat(partitions(admin, topic))
                            .allSatisfy(partition -> assertThat(partition.isr()).hasSize(3));
                }
            });
            nodes.stop(1);
            List<String> all = IntStream.range(0, 20).mapToObj(i -> "v" + i).toList();
            for (TopicPartition partition : List.of(
                    new TopicPartition("made", 0),
                    new TopicPartition("made", 1),
                    new TopicPartition("made", 2),
                    new TopicPartition("auto", 0))) {
                TestRecords.produce(nodes, partition, 10, 20);
                assertThat(TestRecords.readAll(nodes, partition)).isEqualTo(all);
            }
        }
    }

    private static List<TopicPartitionInfo> partitions(Admin admin, String topic) throws Exception {
        return admin.describeTopics(List.of(topic))
                .allTopicNames()
                .get()
                .get(topic)
                .partitions();
    }
}
