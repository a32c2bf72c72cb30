package io.barnabas.cli.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.ClusterFixture;
import io.barnabas.seeds.LiveFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Deletes topics, and brings them back. */
@Timeout(value = 3, unit = TimeUnit.MINUTES)
@Tag("cluster")
class UndeleteTest {

    @RegisterExtension
    static final ClusterFixture CLUSTER = ClusterFixture.withLogins(3);

    private static TopicPartition filled(String topic) throws Exception {
        TopicPartition partition = new TopicPartition(topic, 0);
        CLUSTER.create(topic, 2);
        CLUSTER.write(partition, 0, 3);
        return partition;
    }

    private static Map<TopicPartition, OffsetAndMetadata> positions(String group) throws Exception {
        return CLUSTER.admin()
                .listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get();
    }

    private static long replicasOnDisk(String topic) throws IOException {
        long count = 0;
        for (Path file : LiveFiles.in(CLUSTER.nodes().home(1).getParent())) {
            try {
                count += file.endsWith("partition.properties")
                                && Files.readAllLines(file).contains("topic=" + topic)
                        ? 1
                        : 0;
            } catch (NoSuchFileException _) {
                // It has just been erased.
            }
        }
        return count;
    }

    @Test
    void aTopicReturnsWithItsPositionsAfterItsNameWasUsedAgainAndAllNodesRestarted() throws Exception {
        TopicPartition orders = filled("orders");
        CLUSTER.succeed("config set topic:orders max.message.bytes=12345");
        CLUSTER.succeed("group reset-offsets billing --topic orders:0 --to-offset 2");
        CLUSTER.succeed("group reset-offsets workers --share --topic orders:0 --to-offset 1");
        String id = CLUSTER.admin()
                .describeTopics(List.of("orders"))
                .allTopicNames()
                .get()
                .get("orders")
                .topicId()
                .toString();
        CLUSTER.admin().deleteTopics(List.of("orders")).all().get();
        CLUSTER.create("orders", 1);
        CLUSTER.write(orders, 100, 101);
        assertThat(positions("billing")).isEmpty();
        CLUSTER.succeed("group reset-offsets billing --topic orders:0 --to-offset 1");
        assertThat(CLUSTER.fail("topic undelete orders")).contains("the name is taken");
        CLUSTER.succeed("topic delete orders");
        CLUSTER.nodes().stopAll();
        CLUSTER.nodes().startAll();

        assertThat(CLUSTER.fail("topic undelete orders")).contains("2 deleted topics", "--id=" + id);
        CLUSTER.succeed("topic undelete orders --id=" + id);

        CLUSTER.write(orders, 3, 4);
        assertThat(CLUSTER.read(orders)).containsExactly("0=0", "1=1", "2=2", "3=3");
        assertThat(positions("billing").get(orders).offset()).isEqualTo(2);
        assertThat(CLUSTER.admin()
                        .listShareGroupOffsets(Map.of("workers", new ListShareGroupOffsetsSpec()))
                        .all()
                        .get()
                        .get("workers")
                        .get(orders)
                        .startOffset())
                .isOne();
        assertThat(CLUSTER.succeed("config describe topic:orders --output json"))
                .contains("12345");
    }

    private static KafkaConsumer<String, String> consumer(TopicPartition partition) {
        var consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        CLUSTER.bootstrap(),
                        "client.id",
                        "running",
                        "group.id",
                        partition.topic(),
                        "allow.auto.create.topics",
                        "false"),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.assign(List.of(partition));
        return consumer;
    }

    private static void pollUntilListed(KafkaConsumer<String, String> consumer, String topic, String text) {
        await().pollInSameThread()
                .until(() -> consumer.poll(Duration.ofMillis(200)).isEmpty()
                        && CLUSTER.succeed("client list --topic " + topic).contains(text));
    }

    @Test
    void aConsumerAtTheEndOfALaterTopicOfTheNameHasToStopFirst() throws Exception {
        TopicPartition partition = filled("reused");
        String undelete = "topic undelete reused --id="
                + CLUSTER.admin()
                        .describeTopics(List.of("reused"))
                        .allTopicNames()
                        .get()
                        .get("reused")
                        .topicId();
        CLUSTER.succeed("topic delete reused");
        filled("reused");
        try (var consumer = consumer(partition)) {
            pollUntilListed(consumer, "reused", "running");
            CLUSTER.succeed("topic delete reused");

            assertThat(CLUSTER.fail(undelete)).contains("could skip records", "running of User:ANONYMOUS");

            CLUSTER.succeed(undelete + " --ignore-clients");
        }
    }

    @Test
    void aConsumerThatHasFoundNoPositionHasToStopFirstButNoProducer() throws Exception {
        TopicPartition partition = filled("missed");
        CLUSTER.succeed("group reset-offsets missed --topic missed:0 --to-offset 1");
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", CLUSTER.bootstrap()), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("missed", "x")).get();
            CLUSTER.succeed("topic delete missed");
            try (var consumer = consumer(partition)) {
                pollUntilListed(consumer, "missed", "topic 'missed' has been deleted");

                assertThat(CLUSTER.fail("topic undelete missed"))
                        .contains("running of User:ANONYMOUS")
                        .doesNotContain("producer-");
            }

            await().untilAsserted(() -> CLUSTER.succeed("topic undelete missed"));
        }
        assertThat(positions("missed").get(partition).offset()).isOne();
    }

    @Test
    void aNodeThatOnlySawTheDeletionKeepsItsReplica() throws Exception {
        TopicPartition partition = filled("seen");
        CLUSTER.succeed("topic delete seen");
        assertThat(CLUSTER.succeed("topic list --deleted")).contains("seen");
        CLUSTER.nodes().stop(3);
        try {
            CLUSTER.succeed("topic undelete seen");
            CLUSTER.write(partition, 3, 5);
        } finally {
            CLUSTER.nodes().start(3);
        }

        await("all replicas are equal")
                .until(() -> CLUSTER.run("partition verify seen").exit() == 0);
        assertThat(CLUSTER.read(partition)).hasSize(5);
        assertThat(CLUSTER.setAside()).isEmpty();
    }

    @Test
    void transactionsThatEndedMeanwhileEndTheSameWayInTheTopic() throws Exception {
        TopicPartition partition = filled("paid");
        try (var committing = inTransaction(partition, "committed");
                var aborting = inTransaction(partition, "aborted")) {
            CLUSTER.succeed("topic delete paid");
            committing.commitTransaction();
            aborting.abortTransaction();
        }
        await("both transactions are complete")
                .until(() ->
                        CLUSTER
                                .admin()
                                .describeTransactions(List.of("committed", "aborted"))
                                .all()
                                .get()
                                .values()
                                .stream()
                                .allMatch(one -> one.state().name().startsWith("COMPLETE")));

        CLUSTER.succeed("topic undelete paid");
        CLUSTER.write(partition, 7, 8);

        assertThat(CLUSTER.read(partition)).containsExactly("0=0", "1=1", "2=2", "3=committed", "7=7");
    }

    private static KafkaProducer<String, String> inTransaction(TopicPartition partition, String id) throws Exception {
        var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", CLUSTER.bootstrap(), "transactional.id", id),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), null, id))
                .get();
        return producer;
    }

    @Test
    void eraseRemovesTheFilesOfAllTopicsOfTheName() throws Exception {
        filled("private");
        CLUSTER.succeed("topic delete private");
        filled("private");
        await().until(() -> replicasOnDisk("private") >= 4);

        assertThat(CLUSTER.succeed("topic delete private --erase")).contains("on all nodes");

        assertThat(replicasOnDisk("private")).isZero();
        assertThat(CLUSTER.fail("topic undelete private")).contains("no deleted topic");
    }
}
