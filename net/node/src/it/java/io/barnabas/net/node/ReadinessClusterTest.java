package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rolling update that goes by {@code /health/ready} alone keeps partitions online. */
@Tag("cluster")
class ReadinessClusterTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @TempDir
    private Path directory;

    @Test
    void aNodeThatLeftTheIsrIsReadyOnlyWhenItIsBackInIt() throws Exception {
        Map<String, String> settings = Map.of(
                "http.listener", "127.0.0.1:" + TestCluster.PORT,
                "replica.lag.time.max.ms", "1000",
                "replica.catchup.bytes.per.second", "1048576");
        try (TestCluster nodes = new TestCluster(directory, 3, settings);
                HttpClient http = HttpClient.newHttpClient()) {
            nodes.startAll();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()));
                    KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                            Map.of("bootstrap.servers", nodes.bootstrap()),
                            new ByteArraySerializer(),
                            new ByteArraySerializer())) {
                admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1, 2, 3)))))
                        .all()
                        .get();
                TestRecords.produce(nodes, ORDERS, 0, 1);
                nodes.stop(3);
                for (int i = 0; i < 40; i++) {
                    producer.send(new ProducerRecord<>("orders", new byte[100_000]))
                            .get();
                }
                await().atMost(TIMEOUT)
                        .until(() -> partition(admin).isr().size() == 2
                                && partition(admin).elr().isEmpty());

                nodes.start(3);
                HttpRequest ready = HttpRequest.newBuilder(
                                URI.create("http://" + nodes.config(3).http().listener() + "/health/ready"))
                        .build();
                await().atMost(TIMEOUT)
                        .pollInterval(Duration.ofMillis(10))
                        .until(() -> http.send(ready, HttpResponse.BodyHandlers.discarding())
                                        .statusCode()
                                == 200);

                HttpRequest metadata = HttpRequest.newBuilder(ready.uri().resolve("/api/v1/kafka/METADATA"))
                        .POST(HttpRequest.BodyPublishers.ofString("{\"topics\":[{\"name\":\"orders\"}]}"))
                        .build();
                assertThat(http.send(metadata, HttpResponse.BodyHandlers.ofString())
                                .body())
                        .contains("\"isrNodes\":[1,2,3]");
            }
        }
    }

    private static TopicPartitionInfo partition(Admin admin) throws Exception {
        return admin.describeTopics(List.of("orders"))
                .allTopicNames()
                .get()
                .get("orders")
                .partitions()
                .getFirst();
    }
}
