package io.barnabas.cli.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class TransactionCommandsTest {

    private static final TopicPartition PAID = new TopicPartition("paid", 0);

    @RegisterExtension
    static final ClusterFixture CLUSTER = ClusterFixture.ofOneNode();

    @Test
    void aTransactionThatItsCoordinatorKnowsIsNotAbortedInOnePartition() throws Exception {
        Map<String, Object> servers = Map.of("bootstrap.servers", CLUSTER.bootstrap());
        try (Admin admin = Admin.create(servers)) {
            admin.createTopics(List.of(new NewTopic(PAID.topic(), 1, (short) 1)))
                    .all()
                    .get();
            try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                    Map.of("bootstrap.servers", CLUSTER.bootstrap(), "transactional.id", "payer"),
                    new StringSerializer(),
                    new StringSerializer())) {
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(PAID.topic(), "a sum")).get();
                long id = admin.describeTransactions(List.of("payer"))
                        .description("payer")
                        .get()
                        .producerId();

                Run abort = Run.of(
                        "transaction",
                        "abort",
                        "--partition",
                        "paid:0",
                        "--producer",
                        Long.toString(id),
                        "--bootstrap-server",
                        CLUSTER.bootstrap());

                assertThat(abort.exit()).isEqualTo(1);
                assertThat(abort.err()).contains("'barnabas transaction abort payer --bootstrap-server ");
                producer.commitTransaction();
                await().atMost(Duration.ofMinutes(3))
                        .untilAsserted(() -> assertThat(
                                        Run.of("transaction", "hanging", "--bootstrap-server", CLUSTER.bootstrap()))
                                .satisfies(none -> assertThat(none.exit()).isZero())
                                .satisfies(none -> assertThat(none.out()).doesNotContain("paid:0")));
            }
        }
    }

    @Test
    void onlyATransactionOlderThanAnyTimeoutIsSaidToHang() {
        Instant written = Instant.parse("2030-01-01T12:00:00Z");
        OpenTransactions.Open open = new OpenTransactions.Open(
                PAID,
                new ProducerState(2000, 0, 4, written.toEpochMilli(), OptionalInt.empty(), OptionalLong.of(7)),
                5,
                Optional.empty());
        Duration longest = Duration.ofMinutes(15);

        assertThat(TransactionHangingCommand.withoutOwner(open, longest, written.plusSeconds(899)))
                .contains("2030-01-01T12:15:00Z")
                .doesNotContain("abort");
        assertThat(TransactionHangingCommand.withoutOwner(open, longest, written.plusSeconds(900)))
                .endsWith("barnabas transaction abort --partition paid:0 --producer 2000");
    }
}
