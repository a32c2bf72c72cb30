package io.barnabas.cli.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.ClusterFixture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A node is away while a transaction aborts and a key is deleted, and until compaction has removed all traces of both. */
@Tag("cluster")
class LongAbsenceTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final TopicPartition PARTITION = new TopicPartition("accounts", 0);

    @RegisterExtension
    static final ClusterFixture CLUSTER = ClusterFixture.withLogins(3);

    @Test
    void consumersReadTheSameWhenTheNodeLeadsAgain() throws Exception {
        createTopic();
        try (Producer<String, String> producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        CLUSTER.bootstrap(),
                        "transactional.id",
                        "writer",
                        "transaction.timeout.ms",
                        600_000),
                new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            commit(producer, "alice", "deleted");
            commit(producer, "bob", "committed");
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(PARTITION.topic(), "bob", "aborted"))
                    .get();
            CLUSTER.nodes().stop(3);
            producer.abortTransaction();
            // The marker outlives its records by two passes, so a second tombstone shows that it is gone too.
            for (int round = 0; round < 2; round++) {
                commit(producer, "alice", null);
                await().atMost(TIMEOUT).until(() -> values().contains("null"));
                await().atMost(TIMEOUT).until(() -> {
                    commit(producer, "other", "filler");
                    return values().equals(List.of("committed"));
                });
            }
        }

        CLUSTER.nodes().startAll();
        await().atMost(TIMEOUT).until(() -> {
            CLUSTER.admin()
                    .electLeaders(ElectionType.PREFERRED, Set.of(PARTITION))
                    .partitions()
                    .get();
            return leader() == 3;
        });

        assertThat(values()).containsExactly("committed");
        await().atMost(TIMEOUT).until(() -> CLUSTER.setAside().isEmpty());
    }

    private static void createTopic() throws Exception {
        AlterConfigOp quick =
                new AlterConfigOp(new ConfigEntry("log.cleaner.backoff.ms", "100"), AlterConfigOp.OpType.SET);
        CLUSTER.admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(quick)))
                .all()
                .get();
        NewTopic topic = new NewTopic(PARTITION.topic(), Map.of(0, List.of(3, 1, 2)))
                .configs(Map.of(
                        "cleanup.policy", "compact",
                        "delete.retention.ms", "100",
                        "segment.ms", "100",
                        "min.cleanable.dirty.ratio", "0.01"));
        CLUSTER.admin().createTopics(List.of(topic)).all().get();
    }

    private static void commit(Producer<String, String> producer, String key, String value) throws Exception {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(PARTITION.topic(), key, value)).get();
        producer.commitTransaction();
    }

    private static List<String> values() {
        return CLUSTER.read(PARTITION).stream()
                .map(record -> record.substring(record.indexOf('=') + 1))
                .filter(value -> !value.equals("filler"))
                .toList();
    }

    private static int leader() throws Exception {
        Node leader = CLUSTER.admin()
                .describeTopics(List.of(PARTITION.topic()))
                .allTopicNames()
                .get()
                .get(PARTITION.topic())
                .partitions()
                .getFirst()
                .leader();
        return leader == null ? -1 : leader.id();
    }
}
