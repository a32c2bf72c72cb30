package io.barnabas.net.broker.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.net.broker.connection.Api;
import io.barnabas.net.broker.connection.Audited;
import io.barnabas.net.broker.connection.ListenerSecurity;
import io.barnabas.net.broker.connection.testing.AuditLines;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.ServedBroker;
import io.barnabas.net.node.AllFeatures;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The lines that Kafka's own clients leave in the audit log. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class AuditLogTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @TempDir
    Path directory;

    private final AuditLines lines = new AuditLines();
    private FakeBroker broker;
    private ServedBroker served;
    private Admin admin;
    private Uuid ordersId;

    @BeforeEach
    void serve() throws Exception {
        broker = new FakeBroker(directory);
        for (int node = 2; node <= 3; node++) {
            long epoch = broker.quorum().image().node(node).orElseThrow().epoch();
            broker.quorum().apply(new MetadataCommand.FenceNode(node, epoch));
        }
        served = AllFeatures.serve(broker, ListenerSecurity.NONE);
        admin = Admin.create(client());
        ordersId = admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                .topicId("orders")
                .get();
    }

    @AfterEach
    void stop() {
        lines.close();
        admin.close();
        served.close();
    }

    @Test
    void everyServedApiIsAuditedUnlessItReadsOrIsTheWorkOfProducersAndConsumers() {
        assertThat(AllFeatures.apis(broker).served().stream()
                        .map(Api::key)
                        .filter(key -> Audited.of(key) == Audited.NEVER)
                        .filter(key -> !key.name().matches("(.*_)?(DESCRIBE|LIST|FETCH|READ|FIND|GET)(_.*)?")))
                .containsExactlyInAnyOrder(
                        ApiKeys.API_VERSIONS,
                        ApiKeys.SASL_HANDSHAKE,
                        ApiKeys.SASL_AUTHENTICATE,
                        ApiKeys.PUSH_TELEMETRY,
                        ApiKeys.PRODUCE,
                        ApiKeys.ADD_PARTITIONS_TO_TXN,
                        ApiKeys.ADD_OFFSETS_TO_TXN,
                        ApiKeys.TXN_OFFSET_COMMIT,
                        ApiKeys.END_TXN,
                        ApiKeys.OFFSET_FOR_LEADER_EPOCH,
                        ApiKeys.JOIN_GROUP,
                        ApiKeys.SYNC_GROUP,
                        ApiKeys.HEARTBEAT,
                        ApiKeys.LEAVE_GROUP,
                        ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                        ApiKeys.SHARE_GROUP_HEARTBEAT,
                        ApiKeys.SHARE_ACKNOWLEDGE,
                        ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE);
    }

    @Test
    void aTopicThatIsDeletedByItsIdIsNamed() throws Exception {
        admin.deleteTopics(TopicCollection.ofTopicIds(List.of(ordersId))).all().get();

        awaitLine("DELETE_TOPICS", "\"name\":\"orders\"");
    }

    @Test
    void aTopicThatAProducerCreatesIsNamed() {
        try (var producer = new KafkaProducer<>(client(), new StringSerializer(), new StringSerializer())) {
            producer.partitionsFor("oredrs");
        }

        awaitLine("METADATA created topic oredrs");
    }

    @Test
    void resetsAndDeletionsOfOffsetsAreLoggedButNotEachCommitOfAConsumer() throws Exception {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", "127.0.0.1:" + served.port(), "group.id", "billing", "group.protocol", "consumer");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.partitionsFor("orders");
            for (long offset = 1; offset <= 5; offset++) {
                consumer.commitSync(Map.of(ORDERS, new OffsetAndMetadata(offset)));
            }
        }
        admin.alterConsumerGroupOffsets("billing", Map.of(ORDERS, new OffsetAndMetadata(77)))
                .all()
                .get();
        admin.deleteConsumerGroupOffsets("billing", Set.of(ORDERS)).all().get();

        awaitLine("OFFSET_COMMIT", "billing", "\"name\":\"orders\"", "\"committedOffset\":77");
        awaitLine("OFFSET_DELETE", "billing", "orders");
        assertThat(lines.all())
                .filteredOn(line -> line.contains("OFFSET_COMMIT"))
                .hasSize(2)
                .allSatisfy(line -> assertThat(line).contains("\"name\":\"orders\""));
    }

    private Map<String, Object> client() {
        return Map.of("bootstrap.servers", "127.0.0.1:" + served.port());
    }

    private void awaitLine(String... words) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(lines.all())
                        .anySatisfy(line -> assertThat(line)
                                .startsWith("User:ANONYMOUS from 127.0.0.1: ")
                                .contains(words)));
    }
}
