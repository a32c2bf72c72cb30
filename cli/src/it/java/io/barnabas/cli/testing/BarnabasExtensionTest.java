package io.barnabas.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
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
import org.junit.jupiter.api.extension.RegisterExtension;

/** As tests of other projects use it, without a distribution. */
@Tag("cluster")
class BarnabasExtensionTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @RegisterExtension
    final BarnabasExtension cluster = BarnabasExtension.ofNodes(3);

    @Test
    void nodesAreKilledAndStartedAgain() throws Exception {
        Map<String, Object> servers = Map.of("bootstrap.servers", cluster.bootstrapServers());
        try (Admin admin = Admin.create(servers)) {
            admin.createTopics(List.of(new NewTopic(ORDERS.topic(), 1, (short) 3)))
                    .all()
                    .get(60, TimeUnit.SECONDS);
        }
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(servers, new StringSerializer(), new StringSerializer())) {
            for (int node = 1; node <= 3; node++) {
                cluster.kill(node);
                producer.send(new ProducerRecord<>(ORDERS.topic(), "without node " + node))
                        .get(60, TimeUnit.SECONDS);
                cluster.start();
            }
        }
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(servers, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(ORDERS));
            consumer.seekToBeginning(List.of(ORDERS));
            List<String> read = new ArrayList<>();
            for (int i = 0; i < 100 && read.size() < 3; i++) {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> read.add(record.value()));
            }
            assertThat(read).containsExactly("without node 1", "without node 2", "without node 3");
        }
    }
}
