package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Consumers that read from the replica in their own rack (KIP-392). */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class FollowerFetchingTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final String LARGE = "x".repeat(200_000);

    private final List<String> read = new ArrayList<>();

    @Test
    void aConsumerReadsCommittedRecordsInItsRackAndElsewhereWhenThatNodeStops(@TempDir Path directory)
            throws Exception {
        Map<String, String> racks = Map.of(
                "broker.rack",
                "rack-" + TestCluster.ID,
                "replica.selector.class",
                "org.apache.kafka.common.replica.RackAwareReplicaSelector");
        try (TestCluster nodes = new TestCluster(directory, 3, racks)) {
            nodes.startAll();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()))) {
                admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1, 2, 3)))))
                        .all()
                        .get();
            }
            TestRecords.produce(nodes, ORDERS, 0, 1);
            try (KafkaConsumer<String, String> consumer = consumer(nodes)) {
                pollUntil(
                        consumer, () -> read.size() == 1 && metric(consumer, "preferred-read-replica", "orders") == 3);

                abortOneAndCommitOne(nodes);
                pollUntil(consumer, () -> read.size() >= 2);
                assertThat(metric(consumer, "incoming-byte-total", "node-3")).isGreaterThan(LARGE.length());
                assertThat(metric(consumer, "incoming-byte-total", "node-1")).isLessThan(LARGE.length());

                nodes.stop(3);
                TestRecords.produce(nodes, ORDERS, 1, 2);
                pollUntil(consumer, () -> read.size() >= 3);
            }
        }
        assertThat(read).containsExactly("v0", "committed", "v1");
    }

    private static KafkaConsumer<String, String> consumer(TestCluster nodes) {
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers", nodes.bootstrap(),
                        "client.rack", "rack-3",
                        "isolation.level", "read_committed",
                        "auto.offset.reset", "none"),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.assign(List.of(ORDERS));
        consumer.seek(ORDERS, 0);
        return consumer;
    }

    private static void abortOneAndCommitOne(TestCluster nodes) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", nodes.bootstrap(), "transactional.id", "t"),
                new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", LARGE, "aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", LARGE, "committed"));
            producer.commitTransaction();
        }
    }

    private void pollUntil(KafkaConsumer<String, String> consumer, BooleanSupplier done) {
        await().atMost(Duration.ofMinutes(2)).pollInSameThread().until(() -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.value()));
            return done.getAsBoolean();
        });
    }

    private static int metric(KafkaConsumer<?, ?> consumer, String name, String tag) {
        return consumer.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals(name)
                        && metric.metricName().tags().containsValue(tag))
                .mapToInt(metric -> ((Number) metric.metricValue()).intValue())
                .findFirst()
                .orElse(-1);
    }
}
