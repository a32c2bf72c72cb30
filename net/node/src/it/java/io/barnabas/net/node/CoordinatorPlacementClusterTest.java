package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One voter and two listeners: the leader coordinates until it is full, and then the listeners do too. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class CoordinatorPlacementClusterTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final List<String> GROUPS =
            IntStream.range(0, 30).mapToObj(i -> "group-" + i).toList();

    @TempDir
    Path directory;

    @Test
    void aFullLeaderSharesItsGroupsAndEachCoordinatorSeesTheOffsetsOfTransactions() throws Exception {
        try (TestCluster nodes = new TestCluster(directory, 3, 1, Map.of())) {
            nodes.startAll();
            Admin admin = nodes.admin();
            admin.createTopics(List.of(new NewTopic(PARTITION.topic(), 1, (short) 3)))
                    .all()
                    .get();
            for (String group : GROUPS) {
                admin.alterConsumerGroupOffsets(group, Map.of(PARTITION, new OffsetAndMetadata(0)))
                        .all()
                        .get();
            }
            await().atMost(TIMEOUT).until(() -> groupsByNode(admin).keySet().equals(Set.of(1)));

            List<Socket> idle = new ArrayList<>();
            try {
                fill(nodes, idle);
                Map<Integer, List<String>> spread =
                        await().atMost(TIMEOUT).until(() -> groupsByNode(admin), found -> found.size() == 3);
                for (List<String> groups : spread.values()) {
                    commitInTransactions(nodes, groups.getFirst());
                }
            } finally {
                for (Socket socket : idle) {
                    socket.close();
                }
            }
        }
    }

    /** Uses more than half of the connections that the leader allows. */
    private static void fill(TestCluster nodes, List<Socket> idle) throws Exception {
        AlterConfigOp limit = new AlterConfigOp(new ConfigEntry("max.connections", "100"), AlterConfigOp.OpType.SET);
        nodes.admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, "1"), List.of(limit)))
                .all()
                .get();
        var address = nodes.config(1).listeners().getFirst().address();
        for (int i = 0; i < 60; i++) {
            idle.add(new Socket(address.host(), address.port()));
        }
    }

    private static void commitInTransactions(TestCluster nodes, String group) throws Exception {
        Map<String, Object> reading = Map.of("bootstrap.servers", nodes.bootstrap(), "group.id", group);
        Map<String, Object> writing = Map.of("bootstrap.servers", nodes.bootstrap(), "transactional.id", "of-" + group);
        try (var consumer = new KafkaConsumer<>(reading, new StringDeserializer(), new StringDeserializer());
                var producer = new KafkaProducer<>(writing, new StringSerializer(), new StringSerializer())) {
            ConsumerGroupMetadata metadata = consumer.groupMetadata();
            producer.initTransactions();
            for (long offset = 1; offset <= 10; offset++) {
                producer.beginTransaction();
                var _ = producer.send(new ProducerRecord<>(PARTITION.topic(), "value"));
                producer.sendOffsetsToTransaction(Map.of(PARTITION, new OffsetAndMetadata(offset)), metadata);
                producer.commitTransaction();

                // The consumer asks for stable offsets, so it waits for a pending one, and must never get the old one.
                assertThat(consumer.committed(Set.of(PARTITION)).get(PARTITION).offset())
                        .isEqualTo(offset);
            }
        }
    }

    private static Map<Integer, List<String>> groupsByNode(Admin admin) throws Exception {
        return admin.describeConsumerGroups(GROUPS).all().get().values().stream()
                .collect(Collectors.groupingBy(
                        group -> group.coordinator().id(),
                        Collectors.mapping(ConsumerGroupDescription::groupId, Collectors.toList())));
    }
}
