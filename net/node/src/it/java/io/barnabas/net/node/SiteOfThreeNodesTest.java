package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.seeds.OwnPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A visitor of one node sees what the others have. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class SiteOfThreeNodesTest {

    private static final long FIRST_MS = 1_790_000_000_000L;

    @TempDir
    static Path directory;

    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static TestCluster nodes;
    private static int port;

    @BeforeAll
    static void start() throws Exception {
        port = OwnPorts.take(1).getFirst();
        // The first node that comes gets the port, the others do without.
        nodes = new TestCluster(directory, 3, Map.of("http.listener", "127.0.0.1:" + port));
        nodes.startAll();
        Map<String, Object> servers = Map.of("bootstrap.servers", nodes.bootstrap());
        try (Admin admin = Admin.create(servers);
                KafkaProducer<String, String> producer =
                        new KafkaProducer<>(servers, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic("spread", 3, (short) 1)))
                    .all()
                    .get();
            for (int partition = 0; partition < 3; partition++) {
                for (int i = 0; i < 2; i++) {
                    producer.send(new ProducerRecord<>(
                                    "spread", partition, FIRST_MS + i, "k", "value-" + partition + "-" + i))
                            .get();
                }
            }
        }
    }

    @AfterAll
    static void stop() {
        CLIENT.close();
        nodes.close();
    }

    private static HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return CLIENT.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void recordsOfPartitionsOnOtherNodesAreShown() throws Exception {
        assertThat(get("/api/v1/records?topic=spread").body())
                .contains("value-0-0", "value-0-1", "value-1-0", "value-1-1", "value-2-0", "value-2-1");
        assertThat(get("/api/v1/records?topic=spread&from=oldest&contains=-1-1").body())
                .contains("value-1-1", "\"scanned\":6")
                .doesNotContain("value-0-0");
        assertThat(get("/api/v1/records?topic=spread&from=time:" + (FIRST_MS + 1))
                        .body())
                .contains("value-0-1", "value-1-1", "value-2-1")
                .doesNotContain("value-0-0", "value-1-0", "value-2-0");
    }

    private static HttpResponse<String> post(String path, String body) throws IOException, InterruptedException {
        return CLIENT.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void aRequestIsFilledUpAtAnyDepth() throws Exception {
        assertThat(post(
                                "/api/v1/kafka/CREATE_TOPICS",
                                "{\"topics\":[{\"name\":\"made\",\"numPartitions\":1,\"replicationFactor\":1,"
                                        + "\"configs\":[{\"name\":\"retention.ms\",\"value\":\"12345\"}]}]}")
                        .statusCode())
                .isEqualTo(200);
        assertThat(post(
                                "/api/v1/kafka/DESCRIBE_CONFIGS",
                                "{\"resources\":[{\"resourceType\":2,\"resourceName\":\"made\"}]}")
                        .body())
                .contains("retention.ms", "12345");
        assertThat(post("/api/v1/kafka/METADATA", "[]").body()).contains("not a JSON object");
    }

    @Test
    void headersThatAreSentAreShownTheSame() throws Exception {
        post(
                "/api/v1/kafka/CREATE_TOPICS",
                "{\"topics\":[{\"name\":\"traced\",\"numPartitions\":1,\"replicationFactor\":1}]}");
        String record = "\"key\":null,\"value\":\"v\",\"headers\":{\"hop\":[\"a\",null,\"b\"],\"id\":\"7\"}";
        assertThat(post("/api/v1/records", "{\"topic\":\"traced\"," + record + "}")
                        .statusCode())
                .isEqualTo(200);
        assertThat(get("/api/v1/records?topic=traced&partition=0").body()).contains(record);
    }

    private static JsonNode json(String path) throws IOException, InterruptedException {
        return new ObjectMapper().readTree(get(path).body());
    }

    /** Returns the count that the rates of a history add up to. */
    private static long total(JsonNode usage, String series) {
        return Math.round(10
                * usage.get("history")
                        .get(series)
                        .valueStream()
                        .mapToDouble(JsonNode::asDouble)
                        .sum());
    }

    @Test
    void trafficAndSizesAddUpOverTheNodesAndAcrossAChangeOfTheLeader() throws Exception {
        TopicPartition moved = new TopicPartition("busy", 0);
        Map<String, Object> servers = Map.of("bootstrap.servers", nodes.bootstrap());
        try (Admin admin = Admin.create(servers);
                KafkaConsumer<String, String> consumer =
                        new KafkaConsumer<>(servers, new StringDeserializer(), new StringDeserializer())) {
            admin.createTopics(List.of(new NewTopic("busy", Map.of(0, List.of(1), 1, List.of(3)))))
                    .all()
                    .get();
            TestRecords.produce(nodes, moved, 0, 30);
            TestRecords.produce(nodes, new TopicPartition("busy", 1), 0, 5);
            admin.alterPartitionReassignments(Map.of(moved, Optional.of(new NewPartitionReassignment(List.of(2)))))
                    .all()
                    .get();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> admin.listPartitionReassignments()
                            .reassignments()
                            .get()
                            .isEmpty());
            assertThat(post("/api/v1/records", "{\"topic\":\"busy\",\"partition\":1,\"value\":\"v\"}")
                            .statusCode())
                    .isEqualTo(200);
            TestRecords.produce(nodes, moved, 30, 40);
            consumer.assign(List.of(moved));
            consumer.seek(moved, 15);
            while (consumer.position(moved) < 40) {
                consumer.poll(Duration.ofMillis(100));
            }
        }

        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            JsonNode topic = json("/api/v1/topics?topic=busy");
            assertThat(topic.get("silent")).isEmpty();
            assertThat(topic.at("/topics/0/records").asLong()).isEqualTo(46);
            assertThat(topic.get("partitions").findValuesAsText("records")).containsExactly("40", "6");
            assertThat(total(topic, "recordsIn")).isEqualTo(46);
            assertThat(total(topic, "bytesIn"))
                    .isEqualTo(topic.at("/topics/0/bytes").asLong());
            JsonNode partition = json("/api/v1/topics?topic=busy&partition=0");
            assertThat(total(partition, "recordsIn")).isEqualTo(40);
            assertThat(total(partition, "recordsOut")).isEqualTo(25);
        });
        assertThat(get("/api/v1/topics?topic=busy&partition=2").statusCode()).isEqualTo(400);
        assertThat(get("/api/v1/topics?topic=missing").statusCode()).isEqualTo(404);
    }

    @Test
    void aRecordIsEncodedWithItsSchemaOrRefusedWithTheReason() throws Exception {
        post(
                "/api/v1/kafka/CREATE_TOPICS",
                "{\"topics\":[{\"name\":\"typed\",\"numPartitions\":1,\"replicationFactor\":1}]}");
        assertThat(post("/schema-registry/subjects/typed-value/versions", "{\"schema\":\"\\\"long\\\"\"}")
                        .statusCode())
                .isEqualTo(200);
        String request = "{\"topic\":\"typed\",\"value\":%s,\"encodeValue\":%s}";
        String latest = "{\"subject\":\"typed-value\"}";

        assertThat(post("/api/v1/records", request.formatted("1.5", latest)).body())
                .contains("the value does not fit its schema");
        assertThat(post("/api/v1/records", request.formatted("1", "true")).statusCode())
                .isEqualTo(400);
        assertThat(post("/api/v1/records", request.formatted("1", "{\"subject\":\"typed-value\",\"version\":2}"))
                        .body())
                .contains("has no version 2");
        assertThat(post("/api/v1/records", request.formatted("9007199254740993", latest))
                        .body())
                .contains("\"offset\":0");
        assertThat(get("/api/v1/records?topic=typed").body()).contains("\"valueJson\":\"9007199254740993\"");
    }

    @Test
    void pagesOfOtherNodesAreShown() throws Exception {
        for (int node = 1; node <= 3; node++) {
            assertThat(get("/api/v1/clients?node=" + node).body()).contains("\"clients\":");
            assertThat(get("/api/v1/history?group=readers&node=" + node).body()).contains("\"lag\":[");
        }
        assertThat(get("/api/v1/dead-letters?grup=readers&node=2").body()).contains("did you mean group?");
        assertThat(get("/api/v1/clients?node=9").statusCode()).isEqualTo(404);
        assertThat(get("/api/v1/nothing?node=2").statusCode()).isEqualTo(404);
    }
}
