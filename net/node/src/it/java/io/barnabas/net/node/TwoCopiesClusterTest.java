package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Planned stops and old disks, with the default {@code min.insync.replicas}. Node 1 is the only voter, and has no replicas. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("cluster")
class TwoCopiesClusterTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Map<String, String> SETTINGS = Map.of(
            "balance.mode", "off", "replica.lag.time.max.ms", "1000", "http.listener", "127.0.0.1:" + TestCluster.PORT);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition LATER = new TopicPartition("later", 0);

    @TempDir
    Path directory;

    @Test
    void afterAPlannedStopThePartitionDoesNotNeedTheNodeThatStoppedLast() throws Exception {
        try (TestCluster nodes = new TestCluster(directory, 4, 1, SETTINGS)) {
            nodes.startAll();
            create(nodes, ORDERS, 2, 3, 4);
            nodes.stop(2);
            await().atMost(TIMEOUT).until(() -> voters(nodes).equals(Set.of(3, 4)));
            TestRecords.produce(nodes, ORDERS, 0, 2);

            nodes.stop(3);
            assertThat(TestRecords.readAll(nodes, ORDERS))
                    .as("the last node serves consumers")
                    .containsExactly("v0", "v1");
            assertThatThrownBy(() -> produceOnce(nodes)).hasCauseInstanceOf(NotEnoughReplicasException.class);
            assertThat(voters(nodes)).containsExactlyInAnyOrder(3, 4);
            nodes.stop(4);
            nodes.start(2, 3);

            TestRecords.produce(nodes, ORDERS, 2, 3);
            assertThat(TestRecords.readAll(nodes, ORDERS)).containsExactly("v0", "v1", "v2");
        }
    }

    @Test
    void theReplicasOnAnOldDiskStayStoppedUntilTheNewerDiskReturns() throws Exception {
        try (TestCluster nodes = new TestCluster(directory, 2, 1, SETTINGS)) {
            nodes.startAll();
            create(nodes, ORDERS, 2);
            TestRecords.produce(nodes, ORDERS, 0, 1);
            Path data = nodes.config(2).metadataDir();
            nodes.stop(2);
            Path snapshot = directory.resolve("snapshot");
            ErasureClusterTest.copy(data, snapshot);
            nodes.start(2);
            create(nodes, LATER, 2);
            TestRecords.produce(nodes, ORDERS, 1, 2);
            TestRecords.produce(nodes, LATER, 0, 1);
            nodes.stop(2);
            Path newer = Files.move(data, directory.resolve("newer"));
            Files.move(snapshot, data);

            for (int start = 0; start < 2; start++) {
                nodes.start(2);
                await().atMost(TIMEOUT).untilAsserted(() -> {
                    JsonNode verdict = verdict(nodes);
                    assertThat(verdict.path("unavailable").findValuesAsText("cause"))
                            .containsExactlyInAnyOrder("replicas_stopped", "replicas_lost");
                    assertThat(verdict.path("findings").toString()).contains("its disk is an old copy");
                });
                nodes.stop(2);
            }
            Utils.delete(data.toFile());
            Files.move(newer, data);
            nodes.start(2);

            assertThat(TestRecords.readAll(nodes, ORDERS)).containsExactly("v0", "v1");
            assertThat(TestRecords.readAll(nodes, LATER)).containsExactly("v0");
        }
    }

    private static void create(TestCluster nodes, TopicPartition partition, Integer... replicas) throws Exception {
        nodes.admin()
                .createTopics(List.of(new NewTopic(partition.topic(), Map.of(0, List.of(replicas)))))
                .all()
                .get();
    }

    /** Voters whose nodes are down are listed as eligible leader replicas. */
    private static Set<Integer> voters(TestCluster nodes) throws Exception {
        TopicPartitionInfo partition = nodes.admin()
                .describeTopics(List.of(ORDERS.topic()))
                .allTopicNames()
                .get()
                .get(ORDERS.topic())
                .partitions()
                .getFirst();
        return Stream.concat(partition.isr().stream(), partition.elr().stream())
                .map(node -> node.id())
                .collect(Collectors.toSet());
    }

    private static JsonNode verdict(TestCluster nodes) throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            URI page = URI.create("http://" + nodes.config(1).http().listener() + "/api/v1/health");
            return new ObjectMapper()
                    .readTree(http.send(HttpRequest.newBuilder(page).build(), HttpResponse.BodyHandlers.ofString())
                            .body());
        }
    }

    private static void produceOnce(TestCluster nodes) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", nodes.bootstrap(), "retries", "0", "enable.idempotence", "false"),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>(ORDERS.topic(), "refused")).get();
        }
    }
}
