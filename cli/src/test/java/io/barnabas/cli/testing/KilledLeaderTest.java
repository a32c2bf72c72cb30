package io.barnabas.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.local.NodeProgram;
import io.barnabas.testkit.BarnabasCluster;
import io.barnabas.testkit.ClusterExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Kills a partition's leader under load. Every build runs this test with three processes, so it must stay cheap. */
class KilledLeaderTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final int RECORDS_IN_FLIGHT = 200;

    @RegisterExtension
    final ClusterExtension cluster =
            new ClusterExtension(BarnabasCluster.builder().nodes(3).fallbackCommand(NodeProgram.fromClassPath()));

    /** The values of the records are 0, 1, 2 and so on. */
    private int acknowledged;

    @Test
    void everyAcknowledgedRecordIsReadOnceAndInOrder() throws Exception {
        // Small batches keep several requests in flight.
        Map<String, Object> settings =
                Map.of("bootstrap.servers", cluster.cluster().bootstrapServers(), "acks", "all", "batch.size", 256);
        try (Admin admin = Admin.create(
                        Map.of("bootstrap.servers", cluster.cluster().bootstrapServers()));
                var producer = new KafkaProducer<>(settings, new IntegerSerializer(), new IntegerSerializer())) {
            admin.createTopics(List.of(new NewTopic(ORDERS.topic(), 1, (short) 3)))
                    .all()
                    .get();
            write(producer, "before the kill");

            int leader = awaitFullIsr(admin).leader().id();
            CompletableFuture<Void> kill =
                    CompletableFuture.runAsync(() -> cluster.cluster().kill(leader), Thread::startVirtualThread);
            do {
                write(producer, "while leader " + leader + " is killed");
            } while (!kill.isDone());
            kill.join();
            write(producer, "after leader " + leader + " was killed");
        }

        assertThat(readAll()).isEqualTo(IntStream.range(0, acknowledged).boxed().toList());
    }

    private void write(KafkaProducer<Integer, Integer> producer, String when) {
        List<Future<RecordMetadata>> sent = IntStream.range(acknowledged, acknowledged + RECORDS_IN_FLIGHT)
                .mapToObj(value -> producer.send(new ProducerRecord<>(ORDERS.topic(), value)))
                .toList();
        for (Future<RecordMetadata> record : sent) {
            assertThat(record)
                    .as("the acknowledgement of record %d, written %s", acknowledged, when)
                    .succeedsWithin(TIMEOUT);
            acknowledged++;
        }
    }

    private static TopicPartitionInfo awaitFullIsr(Admin admin) {
        return await("three replicas in the ISR")
                .atMost(TIMEOUT)
                .ignoreExceptions()
                .until(
                        () -> admin.describeTopics(List.of(ORDERS.topic()))
                                .allTopicNames()
                                .get()
                                .get(ORDERS.topic())
                                .partitions()
                                .getFirst(),
                        partition ->
                                partition.leader() != null && partition.isr().size() == 3);
    }

    private List<Integer> readAll() {
        // A consumer that closes waits for its last fetch.
        Map<String, Object> settings =
                Map.of("bootstrap.servers", cluster.cluster().bootstrapServers(), "fetch.max.wait.ms", 50);
        List<Integer> values = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(settings, new IntegerDeserializer(), new IntegerDeserializer())) {
            consumer.assign(List.of(ORDERS));
            consumer.seekToBeginning(List.of(ORDERS));
            long end = consumer.endOffsets(List.of(ORDERS), TIMEOUT).get(ORDERS);
            await("the records below offset " + end)
                    .atMost(TIMEOUT)
                    .pollInSameThread()
                    .until(() -> {
                        consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
                        return consumer.position(ORDERS) >= end;
                    });
        }
        return values;
    }
}
