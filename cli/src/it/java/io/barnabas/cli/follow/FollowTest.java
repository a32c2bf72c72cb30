package io.barnabas.cli.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.Run;
import io.barnabas.net.common.compare.rules.RecordTally;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Timeout(value = 10, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("cluster")
class FollowTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition ADDED = new TopicPartition("orders", 1);
    private static final TopicPartition PAID = new TopicPartition("paid", 0);

    @RegisterExtension
    static final ClusterFixture OLD = ClusterFixture.ofOneNode();

    @RegisterExtension
    static final ClusterFixture NEW = ClusterFixture.ofOneNode();

    /** Runs first, since it copies all topics that the old cluster has. */
    @Test
    @Order(1)
    void clientsMoveOverWhereTheyWere() throws Exception {
        try (Admin old = admin(OLD);
                Admin here = admin(NEW)) {
            old.createTopics(List.of(
                            new NewTopic(ORDERS.topic(), 1, (short) 1).configs(Map.of("retention.ms", "-1")),
                            new NewTopic(PAID.topic(), 1, (short) 1)))
                    .all()
                    .get();
            write(OLD, ORDERS, 0, 1_000);
            old.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(100)))
                    .all()
                    .get();
            pay(OLD);

            Thread follow = Thread.ofVirtual().start(() -> follow("--topic", "orders", "--topic", "^pa.d$"));
            awaitCopy(here, ORDERS, 900);
            old.createPartitions(Map.of(ORDERS.topic(), NewPartitions.increaseTo(2)))
                    .all()
                    .get();
            write(OLD, ADDED, 0, 10);
            write(OLD, ORDERS, 1_000, 1_500);
            awaitCopy(here, ORDERS, 1_400);
            assertThatThrownBy(() -> write(NEW, ORDERS, 0, 1)).hasMessageContaining("barnabas follow --finish");
            follow.interrupt();
            follow.join();

            write(OLD, ORDERS, 1_500, 1_600);
            old.alterConsumerGroupOffsets(
                            "billing",
                            Map.of(
                                    ORDERS,
                                    new OffsetAndMetadata(1_234, "mine"),
                                    PAID,
                                    new OffsetAndMetadata(end(old, PAID))))
                    .all()
                    .get();
            // One that has moved already is further here.
            old.alterConsumerGroupOffsets("moved", Map.of(ORDERS, new OffsetAndMetadata(300)))
                    .all()
                    .get();
            here.alterConsumerGroupOffsets("moved", Map.of(ORDERS, new OffsetAndMetadata(400)))
                    .all()
                    .get();
            Run finished = follow("--all", "--finish");

            assertThat(finished.err().lines())
                    .as("only the progress of a slow run")
                    .allMatch(line -> line.matches("(Catching up|Comparing both clusters): \\d+ %.*"));
            assertThat(finished.exit()).isZero();
            assertThat(finished.out()).contains("Copied 2 topics with 3 partitions, and the offsets of 2 groups");
            for (TopicPartition partition : List.of(ORDERS, ADDED, PAID)) {
                assertThat(read(NEW, partition)).isEqualTo(read(OLD, partition)).isNotEmpty();
                assertThat(start(here, partition)).isEqualTo(start(old, partition));
                assertThat(end(here, partition)).isEqualTo(end(old, partition));
            }
            assertThat(positions(here, "billing"))
                    .isEqualTo(positions(old, "billing"))
                    .hasSize(2);
            assertThat(positions(here, "moved")).containsEntry(ORDERS, new OffsetAndMetadata(400));
            write(NEW, ORDERS, 1_600, 1_700);
            assertThat(read(NEW, ORDERS)).hasSize(1_600);
        }
    }

    @Test
    void anOrdinaryTopicWithTheNameOfAScheduleTopicIsLeftAlone() throws Exception {
        try (Admin old = admin(OLD);
                Admin here = admin(NEW)) {
            NewTopic namesake = new NewTopic("later.mail", 1, (short) 1);
            old.createTopics(List.of(new NewTopic("mail", 1, (short) 1), namesake))
                    .all()
                    .get();
            here.createTopics(List.of(namesake)).all().get();
        }

        Run finished = follow("--topic", "mail", "--finish");

        assertThat(finished.exit()).as("%s", finished).isZero();
        assertThat(finished.out()).contains("1 topic with 1 partition");
    }

    @Test
    void inheritedSettingsQueuesAndEmptiedPartitionsArrive() throws Exception {
        TopicPartition ledger = new TopicPartition("ledger", 0);
        TopicPartition emptied = new TopicPartition("ledger", 1);
        TopicPartition prices = new TopicPartition("ledger-prices", 0);
        try (Admin old = admin(OLD);
                Admin here = admin(NEW)) {
            set(old, new ConfigResource(ConfigResource.Type.BROKER, ""), "log.retention.ms", "-1");
            create(old, ledger.topic(), 2);
            create(old, prices.topic(), 1);
            write(OLD, ledger, 0, 20);
            write(OLD, emptied, 0, 5);
            write(OLD, prices, 0, 10);
            old.deleteRecords(Map.of(emptied, RecordsToDelete.beforeOffset(5), prices, RecordsToDelete.beforeOffset(4)))
                    .all()
                    .get();
            set(old, Copies.resource(prices.topic()), "cleanup.policy", "compact");
            old.alterShareGroupOffsets("workers", Map.of(ledger, 7L)).all().get();
            old.alterConsumerGroupOffsets("ahead", Map.of(ledger, new OffsetAndMetadata(25)))
                    .all()
                    .get();

            Run finished = follow("--topic", "^ledger", "--finish");

            assertThat(finished.exit()).as(finished.toString()).isZero();
            assertThat(finished.out()).contains("26 records compared and equal", "does not allow deleting records");
            ConfigResource copy = Copies.resource(ledger.topic());
            assertThat(here.describeConfigs(List.of(copy))
                            .all()
                            .get()
                            .get(copy)
                            .get("retention.ms")
                            .value())
                    .isEqualTo("-1");
            assertThat(List.of(start(here, emptied), end(here, emptied))).containsOnly(5L);
            assertThat(positions(here, "ahead")).containsEntry(ledger, new OffsetAndMetadata(25));
            assertThat(here.listShareGroupOffsets(Map.of("workers", new ListShareGroupOffsetsSpec()))
                            .partitionsToOffsetInfo("workers")
                            .get()
                            .get(ledger)
                            .startOffset())
                    .isEqualTo(7);
        }
    }

    @Test
    void aCopyOfAReplacedOrDeletedTopicIsNotOpened() throws Exception {
        TopicPartition replaced = new TopicPartition("events-replaced", 0);
        TopicPartition withoutId = new TopicPartition("events-without-id", 0);
        TopicPartition shorter = new TopicPartition("events-shorter", 0);
        TopicPartition deleted = new TopicPartition("events-deleted", 0);
        List<TopicPartition> all = List.of(replaced, withoutId, shorter, deleted);
        try (Admin old = admin(OLD);
                Admin here = admin(NEW)) {
            for (TopicPartition partition : all) {
                create(old, partition.topic(), 1);
                write(OLD, partition, 0, 2);
            }
            Thread follow = Thread.ofVirtual().start(() -> follow("--topic", "^events-"));
            all.forEach(copy -> awaitCopy(here, copy, 2));
            follow.interrupt();
            follow.join();
            // These two are marked as copies from a cluster without topic ids are.
            String oldId = old.describeCluster().clusterId().get();
            set(here, Copies.resource(withoutId.topic()), Copies.FOLLOWS, oldId);
            set(here, Copies.resource(shorter.topic()), Copies.FOLLOWS, oldId);
            old.deleteTopics(all.stream().map(TopicPartition::topic).toList())
                    .all()
                    .get();
            for (TopicPartition partition : List.of(replaced, withoutId, shorter)) {
                create(old, partition.topic(), 1);
                write(OLD, partition, 10, partition.equals(shorter) ? 11 : 13);
            }

            Run refused = follow("--topic", "^events-", "--finish");

            assertThat(refused.exit()).as(refused.toString()).isOne();
            assertThat(refused.out())
                    .containsPattern("difference: topic events-replaced: .* created it again")
                    .containsPattern("difference: topic events-deleted: .* has deleted the topic")
                    .containsPattern(
                            "difference: partition events-without-id:0: .* offset 0 differs from the copied record")
                    .containsPattern("difference: partition events-shorter:0: .* ends at offset 1 there and at 2");
            assertThat(refused.err()).contains("clients cannot write to this cluster yet");
            JsonNode result = new ObjectMapper()
                    .readTree(follow("--topic", "^events-", "--finish", "--output", "json")
                            .out());
            assertThat(result.get("writable").toString()).isEqualTo("false");
            assertThat(result.get("differences").findValuesAsText("item")).contains("topic events-replaced");
            for (TopicPartition partition : all) {
                assertThat(read(NEW, partition)).map(List::getLast).containsExactly("v0", "v1");
            }
            assertThatThrownBy(() -> write(NEW, replaced, 0, 1)).hasMessageContaining("barnabas follow --finish");

            for (TopicPartition partition : List.of(replaced, withoutId, shorter)) {
                Run deletion = Run.of("topic", "delete", partition.topic(), "--bootstrap-server", NEW.bootstrap());
                assertThat(deletion.exit()).as(deletion.toString()).isZero();
            }
            Run accepted = follow("--topic", "^events-", "--finish", "--accept-differences", "--compare-last", "2");

            assertThat(accepted.exit()).isOne();
            assertThat(accepted.err()).contains("found 1 difference;", "clients can write to this cluster anyway");
            assertThat(read(NEW, replaced)).isEqualTo(read(OLD, replaced)).hasSize(3);
            write(NEW, deleted, 2, 3);
        }
    }

    @Test
    void retentionDuringTheComparisonAndManyKeysAreNoDifference() throws Exception {
        TopicPartition expiring = new TopicPartition("live-expiring", 0);
        TopicPartition users = new TopicPartition("live-users", 0);
        try (Admin old = admin(OLD)) {
            create(old, expiring.topic(), 1);
            create(old, users.topic(), 1);
            set(old, Copies.resource(users.topic()), "cleanup.policy", "compact");
            write(OLD, expiring, 0, 100);
            write(OLD, users, 0, RecordTally.MAX_KEYS + 1);
            StringWriter out = new StringWriter() {
                @Override
                public void flush() {
                    if (toString().strip().endsWith("in both clusters")) {
                        old.deleteRecords(Map.of(expiring, RecordsToDelete.beforeOffset(40)))
                                .all()
                                .toCompletionStage()
                                .toCompletableFuture()
                                .join();
                    }
                }
            };

            Run finished = follow(out, "--topic", "^live-", "--finish");

            assertThat(finished.exit()).as(finished.toString()).isZero();
            assertThat(start(old, expiring)).isEqualTo(40);
            assertThat(finished.out()).contains("a sample of the keys was compared", "live-users:0");
        }
    }

    @Test
    void aNameThatMatchesNothingStopsTheFinishBeforeAnyChange() throws Exception {
        try (Admin old = admin(OLD);
                Admin here = admin(NEW)) {
            create(old, "visits", 1);

            Run refused = follow("--topic", "visits", "--topic", "vistis", "--topic", "^none-", "--finish");

            assertThat(refused.exit()).isOne();
            assertThat(refused.err()).contains("--topic vistis matches no", "closest is visits", "--topic ^none-");
            assertThat(here.listTopics().names().get()).doesNotContain("visits");
        }
    }

    @Test
    void aTopicThatIsNoCopyStopsTheRunBeforeOthersAreCreated() throws Exception {
        try (Admin old = admin(OLD);
                Admin here = admin(NEW)) {
            create(old, "taken", 1);
            create(old, "free", 1);
            create(here, "taken", 1);

            Run refused = follow("--topic", "taken", "--topic", "free", "--finish");

            assertThat(refused.exit()).isOne();
            assertThat(refused.err()).contains("'taken' already exists in this cluster");
            assertThat(here.listTopics().names().get()).doesNotContain("free");
            old.deleteTopics(List.of("taken", "free")).all().get();
        }
    }

    /** Looks for the topic first, since a consumer would wait for a missing one until its timeout. */
    private static void awaitCopy(Admin here, TopicPartition partition, int records) {
        await().atMost(Duration.ofMinutes(3))
                .until(() -> here.listTopics().names().get().contains(partition.topic())
                        && read(NEW, partition).size() == records);
    }

    private static void create(Admin admin, String topic, int partitions) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1)))
                .all()
                .get();
    }

    private static void set(Admin admin, ConfigResource resource, String key, String value) throws Exception {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
    }

    private static Run follow(String... options) {
        return follow(new StringWriter(), options);
    }

    private static Run follow(StringWriter out, String... options) {
        List<String> line = new ArrayList<>(List.of("follow", OLD.bootstrap(), "--bootstrap-server", NEW.bootstrap()));
        line.addAll(List.of(options));
        return Run.of(out, new StringWriter(), line.toArray(String[]::new));
    }

    private static Admin admin(ClusterFixture cluster) {
        return Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
    }

    private static void write(ClusterFixture cluster, TopicPartition to, int from, int end) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap()), new StringSerializer(), new StringSerializer())) {
            for (int i = from; i < end - 1; i++) {
                producer.send(new ProducerRecord<>(to.topic(), to.partition(), "k" + i, "v" + i));
            }
            producer.send(new ProducerRecord<>(to.topic(), to.partition(), "k" + (end - 1), "v" + (end - 1)))
                    .get(60, TimeUnit.SECONDS);
        }
    }

    /** Two payments, and one that is taken back. */
    private static void pay(ClusterFixture cluster) {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap(), "transactional.id", "payer"),
                new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            for (String sum : List.of("one", "taken back", "two")) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(PAID.topic(), sum));
                producer.flush();
                if (sum.equals("taken back")) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
        }
    }

    private static List<List<Object>> read(ClusterFixture cluster, TopicPartition partition) {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrap(),
                        "isolation.level",
                        "read_committed",
                        "allow.auto.create.topics",
                        false,
                        "fetch.max.wait.ms",
                        10),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            List<List<Object>> records = new ArrayList<>();
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> records.add(List.of(
                                record.offset(),
                                record.timestamp(),
                                Optional.ofNullable(record.key()),
                                record.value())));
            }
            return records;
        }
    }

    private static long start(Admin admin, TopicPartition partition) throws Exception {
        return admin.listOffsets(Map.of(partition, OffsetSpec.earliest()))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private static long end(Admin admin, TopicPartition partition) throws Exception {
        return admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private static Map<TopicPartition, OffsetAndMetadata> positions(Admin admin, String group) throws Exception {
        return admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get();
    }
}
