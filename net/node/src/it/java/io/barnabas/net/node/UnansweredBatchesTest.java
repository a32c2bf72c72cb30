package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.net.node.ProduceRelay.Loss;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The Java producer sends to a new leader while batches to the former one are unanswered. If the oldest of them then gets
 * OUT_OF_ORDER_SEQUENCE_NUMBER, it sends them all again in a new epoch, in which no duplicate can be recognized.
 */
@Tag("cluster")
@Timeout(300)
class UnansweredBatchesTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static TestCluster nodes;
    private static ProduceRelay first;
    private static ProduceRelay second;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        // The producer's metadata requests would create a topic again as soon as it is deleted.
        nodes = new TestCluster(directory, 2, Map.of("auto.create.topics.enable", "false"));
        first = new ProduceRelay(nodes, 1);
        second = new ProduceRelay(nodes, 2);
        nodes.startAll();
        admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()));
    }

    @AfterAll
    static void stop() throws Exception {
        admin.close();
        nodes.close();
        first.close();
        second.close();
    }

    @ParameterizedTest
    @CsvSource({"overtaken, REQUESTS, 0", "overtaken-after-others, REQUESTS, 20", "six-unanswered, RESPONSES, 20"})
    void eachRecordIsStoredOnceAndInOrder(String topic, Loss atFormerLeader, int ofOthers) throws Exception {
        TopicPartition partition = create(topic);
        TestRecords.produce(nodes, partition, 0, ofOthers);
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        try (KafkaProducer<String, String> producer = producer()) {
            // With an idle connection to node 2, the producer asks that node for metadata.
            producer.send(new ProducerRecord<>(topic, 1, null, "connect")).get();
            first.lose(atFormerLeader);
            second.lose(Loss.RESPONSES);
            sendThreeBatches(producer, topic, first, sent);
            moveLeaderToNode2(producer, partition);
            sendThreeBatches(producer, topic, second, sent);
            first.disconnect();
            second.disconnect();
        }

        assertThat(TestRecords.readAll(nodes, partition).stream().skip(ofOthers))
                .containsExactly("0", "1", "2", "3", "4", "5");
        assertThat(sent.stream().map(answer -> (int) answer.resultNow().offset()))
                .isEqualTo(IntStream.range(ofOthers, ofOthers + 6).boxed().toList());
    }

    @Test
    void aProducerContinuesInARecreatedTopic() throws Exception {
        TopicPartition partition = create("again");
        try (KafkaProducer<String, String> producer = producer()) {
            producer.send(new ProducerRecord<>("again", 0, null, "before")).get();
            admin.deleteTopics(List.of("again")).all().get();
            create("again");
            producer.send(new ProducerRecord<>("again", 0, null, "after")).get();
        }
        assertThat(TestRecords.readAll(nodes, partition)).containsExactly("after");
    }

    private static TopicPartition create(String topic) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(1, 2), 1, List.of(2, 1)))))
                .all()
                .get();
        return new TopicPartition(topic, 0);
    }

    private static KafkaProducer<String, String> producer() {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", nodes.bootstrap(), "metadata.max.age.ms", 200),
                new StringSerializer(),
                new StringSerializer());
    }

    private static void sendThreeBatches(
            KafkaProducer<String, String> producer,
            String topic,
            ProduceRelay relay,
            List<Future<RecordMetadata>> sent) {
        for (int i = 0; i < 3; i++) {
            int before = relay.unanswered();
            sent.add(producer.send(new ProducerRecord<>(topic, 0, null, Integer.toString(sent.size()))));
            await().atMost(TIMEOUT).until(() -> relay.unanswered() > before);
        }
    }

    private static void moveLeaderToNode2(KafkaProducer<String, String> producer, TopicPartition partition)
            throws Exception {
        admin.alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(List.of(2, 1)))))
                .all()
                .get();
        await().atMost(TIMEOUT).until(() -> {
            admin.electLeaders(ElectionType.PREFERRED, Set.of(partition))
                    .partitions()
                    .get();
            return producer.partitionsFor(partition.topic()).stream()
                    .allMatch(known -> known.leader() != null && known.leader().id() == 2);
        });
    }
}
