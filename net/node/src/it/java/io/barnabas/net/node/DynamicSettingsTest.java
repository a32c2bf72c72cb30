package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The effects of settings that are changed on running nodes, seen by Kafka's own clients. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class DynamicSettingsTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static TestCluster nodes;
    private static Admin admin;
    private static KafkaProducer<String, String> producer;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        nodes = new TestCluster(directory, 2, 1, Map.of("log.retention.check.interval.ms", "200"));
        nodes.startAll();
        Map<String, Object> client = Map.of("bootstrap.servers", nodes.bootstrap());
        admin = Admin.create(client);
        producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
    }

    @AfterAll
    static void stop() {
        producer.close(Duration.ZERO);
        admin.close();
        nodes.close();
    }

    @Test
    void aNodesOwnValueOverridesThatOfAllAndBothOutlastARestart() throws Exception {
        create("on-1", 1, Map.of());
        create("on-2", 2, Map.of());
        alter("1", OpType.SET, "message.max.bytes", "90000");
        alter("", OpType.SET, "message.max.bytes", "50000");

        await().atMost(TIMEOUT).untilAsserted(() -> assertTooLarge("on-2", 60_000));
        send("on-1", 60_000);
        await().atMost(TIMEOUT).untilAsserted(() -> assertTooLarge("on-1", 100_000));

        nodes.restart(2);
        assertTooLarge("on-2", 60_000);

        alter("", OpType.DELETE, "message.max.bytes", "");
        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> send("on-2", 60_000));
    }

    @ParameterizedTest
    @CsvSource({"leader, 1", "follower, 2"})
    void aThrottleHoldsAMoveUntilItIsRaised(String side, String node) throws Exception {
        String rate = side + ".replication.throttled.rate";
        alter(node, OpType.SET, rate, "1");
        TopicPartition slow = create(side + "-slow", 1, Map.of(side + ".replication.throttled.replicas", "0:" + node));
        TopicPartition free = create(side + "-free", 1, Map.of());
        for (int i = 0; i < 10; i++) {
            send(slow.topic(), 20_000);
            send(free.topic(), 20_000);
        }
        Optional<NewPartitionReassignment> target = Optional.of(new NewPartitionReassignment(List.of(1, 2)));
        // A replica that lacks only what was committed between the leader's last checks of the ISR counts as in sync,
        // and is not throttled. A whole move takes two checks, so after one the records are old enough.
        TopicPartition earlier = create(side + "-earlier", 1, Map.of());
        admin.alterPartitionReassignments(Map.of(earlier, target)).all().get();
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(replicasInSync(earlier)).isEqualTo(2));
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(moving()).isEmpty());

        admin.alterPartitionReassignments(Map.of(slow, target, free, target))
                .all()
                .get();

        await().atMost(TIMEOUT)
                .during(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(moving()).containsOnlyKeys(slow));
        alter(node, OpType.SET, rate, "1000000");
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(moving()).isEmpty());
        assertThat(TestRecords.readAll(nodes, slow)).hasSize(10);
    }

    @Test
    void backfilledRecordsAreDeletedByTheirOwnTime() throws Exception {
        long day = TimeUnit.DAYS.toMillis(1);
        TopicPartition partition =
                create("backfill", 1, Map.of("segment.ms", "" + day, "retention.ms", "" + 5 * day / 2));
        long now = System.currentTimeMillis();
        for (int age = 30; age >= 0; age -= 2) {
            producer.send(new ProducerRecord<>("backfill", 0, now - age * day, "k", age + " days"))
                    .get();
        }

        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(TestRecords.readAll(nodes, partition)).containsExactly("2 days", "0 days"));
    }

    private static Map<TopicPartition, ?> moving() throws Exception {
        return admin.listPartitionReassignments().reassignments().get();
    }

    private static int replicasInSync(TopicPartition partition) throws Exception {
        return admin.describeTopics(List.of(partition.topic()))
                .allTopicNames()
                .get()
                .get(partition.topic())
                .partitions()
                .get(partition.partition())
                .isr()
                .size();
    }

    private static TopicPartition create(String topic, int node, Map<String, String> configs) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(node))).configs(configs)))
                .all()
                .get();
        return new TopicPartition(topic, 0);
    }

    private static void alter(String node, OpType operation, String name, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(Type.BROKER, node),
                        List.of(new AlterConfigOp(new ConfigEntry(name, value), operation))))
                .all()
                .get();
    }

    private static void send(String topic, int bytes) throws Exception {
        producer.send(new ProducerRecord<>(topic, "x".repeat(bytes))).get();
    }

    private static void assertTooLarge(String topic, int bytes) {
        assertThatThrownBy(() -> send(topic, bytes)).hasCauseInstanceOf(RecordTooLargeException.class);
    }
}
