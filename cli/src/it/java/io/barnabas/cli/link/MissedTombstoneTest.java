package io.barnabas.cli.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.ClusterFixture;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("cluster")
class MissedTombstoneTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final TopicPartition USERS = new TopicPartition("users", 0);

    @RegisterExtension
    static final ClusterFixture SOURCE = ClusterFixture.withLogins(1);

    @RegisterExtension
    static final ClusterFixture STANDBY = ClusterFixture.withLogins(1);

    @Test
    void aGapIsReportedAlsoIfTheSourceShortenedItsRetentionMeanwhile() throws Exception {
        SOURCE.succeed("config set nodes log.cleaner.backoff.ms=100");
        SOURCE.succeed("topic create users --partitions 1 --config cleanup.policy=compact --config segment.ms=100"
                + " --config min.cleanable.dirty.ratio=0.01");
        SOURCE.write(USERS, 0, 1);
        STANDBY.succeed("link create paris --from " + SOURCE.bootstrap());
        await().atMost(TIMEOUT).until(() -> STANDBY.read(USERS).contains("0=0"));
        STANDBY.nodes().stopAll();

        SOURCE.succeed("config set topic:users delete.retention.ms=100 --yes");
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", SOURCE.bootstrap()), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(USERS.topic(), "key-0", null)).get();
            await().atMost(TIMEOUT).until(() -> {
                producer.send(new ProducerRecord<>(USERS.topic(), "other", "filler"))
                        .get();
                return SOURCE.read(USERS).stream().allMatch(record -> record.endsWith("=filler"));
            });
        }
        STANDBY.nodes().startAll();

        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(STANDBY.run("link status paris").out())
                        .containsIgnoringWhitespaces("behind for longer than delete.retention.ms"));
    }
}
