package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.net.broker.connection.testing.KafkaSocket;
import io.barnabas.net.broker.connection.testing.Requests;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A leader that is elected with fewer than {@code min.insync.replicas} cannot tell whether its last records were committed. */
@Tag("cluster")
class UnknownEndOffsetTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final long LATEST = -1;
    private static final long EARLIEST = -2;
    private static final long MAX_TIMESTAMP = -3;

    @Test
    @Timeout(300)
    void itServesWhatItKnowsAndNamesNoLowerEnd(@TempDir Path directory) throws Exception {
        try (TestCluster nodes = new TestCluster(directory, 2, 1, Map.of("replica.lag.time.max.ms", "1000"))) {
            nodes.startAll();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()))) {
                NewTopic topic =
                        new NewTopic("t", Map.of(0, List.of(1, 2))).configs(Map.of("min.insync.replicas", "1"));
                admin.createTopics(List.of(topic)).all().get();
            }
            TestRecords.produce(nodes, PARTITION, 0, 9);
            nodes.stop(2);
            // Node 1 becomes the only voter, which it would not if two copies were required already.
            TestRecords.produce(nodes, PARTITION, 9, 10);
            AlterConfigOp twoCopies =
                    new AlterConfigOp(new ConfigEntry("min.insync.replicas", "2"), AlterConfigOp.OpType.SET);
            nodes.admin()
                    .incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "t"), List.of(twoCopies)))
                    .all()
                    .get();
            nodes.restart(1);
            try (var producer = new KafkaProducer<>(
                    Map.<String, Object>of("bootstrap.servers", nodes.bootstrap(), "acks", "1"),
                    new StringSerializer(),
                    new StringSerializer())) {
                producer.send(new ProducerRecord<>("t", "on one replica")).get();
            }
            nodes.restart(1);

            try (KafkaSocket socket = new KafkaSocket(
                    nodes.config(1).listeners().getFirst().address().port())) {
                await().atMost(TIMEOUT).until(() -> listOffsets(socket, 7, EARLIEST) == Errors.NONE);
                for (long query : List.of(LATEST, MAX_TIMESTAMP, Long.MAX_VALUE)) {
                    assertThat(listOffsets(socket, 7, query)).isEqualTo(Errors.OFFSET_NOT_AVAILABLE);
                }
                assertThat(listOffsets(socket, 4, LATEST)).isEqualTo(Errors.LEADER_NOT_AVAILABLE);
                assertThat(listOffsets(socket, 7, 0)).isEqualTo(Errors.NONE);
                assertThat(fetch(socket, 0).records().sizeInBytes()).isPositive();
                assertThat(fetch(socket, 0).highWatermark()).isGreaterThan(10);
                assertThat(fetch(socket, 10).errorCode()).isEqualTo(Errors.OFFSET_NOT_AVAILABLE.code());
                assertThat(fetch(socket, 11).errorCode()).isEqualTo(Errors.OFFSET_NOT_AVAILABLE.code());

                nodes.start(2);
                await().atMost(TIMEOUT).until(() -> listOffsets(socket, 7, LATEST) == Errors.NONE);
                assertThat(TestRecords.readAll(nodes, PARTITION)).endsWith("on one replica");
            }
        }
    }

    private static Errors listOffsets(KafkaSocket socket, int version, long query) throws IOException {
        ListOffsetsTopic topic = new ListOffsetsTopic()
                .setName("t")
                .setPartitions(List.of(new ListOffsetsPartition().setTimestamp(query)));
        var request = new ListOffsetsRequestData().setReplicaId(-1).setTopics(List.of(topic));
        var response = socket.call(ApiKeys.LIST_OFFSETS, version, request, ListOffsetsResponseData.class);
        return Errors.forCode(
                response.topics().getFirst().partitions().getFirst().errorCode());
    }

    private static FetchResponseData.PartitionData fetch(KafkaSocket socket, long offset) throws IOException {
        FetchTopic topic = new FetchTopic().setTopic("t").setPartitions(List.of(Requests.wanted(0, offset)));
        var request = new FetchRequestData().setTopics(List.of(topic));
        var response = socket.call(ApiKeys.FETCH, 12, request, FetchResponseData.class);
        return response.responses().getFirst().partitions().getFirst();
    }
}
