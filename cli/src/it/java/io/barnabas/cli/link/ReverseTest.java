package io.barnabas.cli.link;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.shared.ClientSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.util.DefaultLocale;

/** Fails over and reverses, in both directions and a third time, with writes to the old cluster each time. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
@DefaultLocale("en")
class ReverseTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 1);
    private static final TopicPartition LOST_ORDERS = new TopicPartition("lost.orders", 1);
    private static final TopicPartition PRICES = new TopicPartition("prices", 0);
    private static final TopicPartition SCHEMAS = new TopicPartition("_schemas", 0);
    private static final TopicPartition BOTH = new TopicPartition("both", 0);

    /** A value that fits into no topic unless it is compressed. */
    private static final String LARGE = "0123456789".repeat(1_800_000);

    @RegisterExtension
    static final ClusterFixture PARIS = ClusterFixture.withLogins(3);

    @RegisterExtension
    static final ClusterFixture LYON = ClusterFixture.withLogins(1);

    @TempDir
    Path directory;

    @Test
    void theOldClusterSavesItsTailAndFollowsAnyNumberOfTimes() throws Exception {
        PARIS.create("orders", 2);
        PARIS.admin()
                .createTopics(
                        List.of(new NewTopic("prices", 1, (short) 3).configs(Map.of("cleanup.policy", "compact"))))
                .all()
                .get();
        PARIS.write(ORDERS, 0, 3);
        PARIS.write(PRICES, 0, 2);
        register("early", "string");
        LYON.succeed("link create dr --from " + PARIS.bootstrap());
        awaitEqual(ORDERS, PRICES, SCHEMAS);
        assertThat(LYON.fail("link reverse dr")).contains("is active");
        LYON.succeed("link failover dr --yes");

        reverseWithAllKindsOfTails();

        PARIS.succeed("link failover dr --yes");
        assertThat(LYON.fail("link reverse dr")).contains("is now the primary");
        LYON.write(ORDERS, 200, 202);
        PARIS.write(ORDERS, 300, 301);
        interrupt(PARIS, "", LYON);
        assertThat(PARIS.succeed("link reverse dr")).contains("lost.orders on the old cluster has 2 records");
        awaitEqual(ORDERS, PRICES, BOTH);
        assertThat(LYON.read(LOST_ORDERS)).containsExactly("0=200", "1=201");

        LYON.succeed("link failover dr --yes");
        PARIS.write(ORDERS, 400, 401);
        deletedRecordsAreNamedInThePlan();
        interrupt(
                LYON,
                " --old-cluster " + PARIS.secureAddress() + " --old-config " + login(PARIS, "operator") + " --from "
                        + LYON.secureAddress() + " --source-config " + login(LYON, "mirror"),
                LYON);
        assertThat(LYON.succeed("link reverse dr")).contains("lost.orders on the old cluster has 6 records");
        assertThat(LYON.run("link reverse dr").err()).contains("could save them: offsets 1 to 2 of both:0");
        assertThat(PARIS.read(LOST_ORDERS)).hasSize(6).endsWith("5=400");
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            for (ClusterFixture cluster : List.of(PARIS, LYON)) {
                assertThat(cluster.setAside()).isEmpty();
            }
        });
        awaitEqual(ORDERS, PRICES, BOTH);
        aNewLinkKeepsRecordsThatItsSourceLacks();
    }

    private static void deletedRecordsAreNamedInThePlan() throws Exception {
        PARIS.write(BOTH, 20, 22);
        PARIS.admin()
                .deleteRecords(Map.of(BOTH, RecordsToDelete.beforeOffset(3)))
                .all()
                .get();
        assertThat(LYON.succeed("link reverse dr --dry-run"))
                .contains("so they cannot be saved: both.")
                .doesNotContain("These records are not saved");

        LYON.succeed("partition trim orders:1 --before 1 --yes");
        assertThat(LYON.succeed("link reverse dr --dry-run")).contains("if their partition is emptied: orders.");
    }

    private static void aNewLinkKeepsRecordsThatItsSourceLacks() {
        PARIS.succeed("link delete dr --yes");
        LYON.succeed("partition trim orders:1 --before 2 --yes");
        PARIS.succeed("link create dr --topic orders --from " + LYON.bootstrap());
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertThat(PARIS.run("link status dr").out()).contains("partition trim orders:1 --before 2"));
        assertThat(PARIS.read(ORDERS).getFirst()).isEqualTo("1=1");
        PARIS.succeed("partition trim orders:1 --before 2 --yes");
    }

    /** Begins a reverse without waiting for its end, and restarts a cluster at whatever step it has reached. */
    private static void interrupt(ClusterFixture primary, String options, ClusterFixture restarted) throws Exception {
        assertThat(primary.run("link reverse dr --timeout 1ms" + options).toString())
                .contains("Closed the topics");
        restarted.nodes().stopAll();
        restarted.nodes().startAll();
    }

    /** Adds a user who may do everything, and returns the file with the login. */
    private Path login(ClusterFixture cluster, String user) throws Exception {
        cluster.admin()
                .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        user, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), "a-Secret")))
                .all()
                .get();
        for (String resource : List.of("cluster", "topic:*", "group:*")) {
            cluster.succeed("acl add " + user + " all " + resource);
        }
        return Files.writeString(
                directory.resolve(user + ".properties"),
                ClientSettings.of(cluster.secureAddress(), cluster.authority(), user, "a-Secret"));
    }

    private void register(String subject, String type) throws IOException {
        Path schema = Files.writeString(directory.resolve(type + ".avsc"), '"' + type + '"');
        PARIS.succeed("schema register " + subject + " " + schema);
    }

    private void reverseWithAllKindsOfTails() throws Exception {
        try (var plain = producer(PARIS, Map.of("compression.type", "gzip", "max.request.size", Integer.MAX_VALUE));
                var transactional = producer(PARIS, Map.of("transactional.id", "till"))) {
            PARIS.write(ORDERS, 3, 5);
            List<Header> headers = List.of(new RecordHeader("trace", "t1".getBytes(UTF_8)));
            plain.send(new ProducerRecord<>("orders", 1, 1_234L, "key", null, headers))
                    .get();
            plain.send(new ProducerRecord<>("orders", 1, null, LARGE)).get();
            transactional.initTransactions();
            transactional.beginTransaction();
            transactional.send(new ProducerRecord<>("orders", 1, null, "committed"));
            transactional.commitTransaction();
            transactional.beginTransaction();
            transactional.send(new ProducerRecord<>("orders", 1, null, "open")).get();
            PARIS.write(PRICES, 0, 1);
            PARIS.admin()
                    .alterConsumerGroupOffsets("audit", Map.of(ORDERS, new OffsetAndMetadata(8)))
                    .all()
                    .get();
            LYON.write(ORDERS, 100, 102);
            for (ClusterFixture cluster : List.of(PARIS, LYON)) {
                cluster.create("both", 1);
                cluster.write(BOTH, cluster == PARIS ? 0 : 10, cluster == PARIS ? 1 : 11);
            }
            PARIS.create("unmirrored", 1);
            register("stray", "long");
            try (var registry = producer(LYON, Map.of())) {
                // The same id as that of the stray schema.
                registry.send(new ProducerRecord<>(SCHEMAS.topic(), """
                        {"keytype":"SCHEMA","subject":"late","version":1,"magic":1}""", """
                        {"subject":"late","version":1,"id":2,"schema":"\\"double\\"","deleted":false}""")).get();
            }

            assertThat(LYON.fail("link reverse dr")).contains("'both' exists on both clusters");
            assertThat(LYON.fail("link reverse dr --old-cluster " + LYON.bootstrap()))
                    .contains("but link 'dr' has mirrored cluster");
            assertThat(LYON.succeed("link reverse dr --overwrite both --dry-run"))
                    .contains(
                            "orders: truncates at least 5 records, after saving at least 5 of them to lost.orders",
                            "an open transaction hides the records behind it",
                            "emptied and copied again in full: _schemas, prices",
                            "decode the saved records with the schemas in lost._schemas",
                            "left unchanged",
                            "unmirrored");
            assertThat(PARIS.succeed("topic list")).doesNotContain("lost.");
            assertThat(LYON.succeed("link reverse dr --overwrite both"))
                    .contains(
                            "lost.orders on the old cluster has 5 records", "has verified 5 partitions", "unmirrored");
            assertThat(PARIS.read(PRICES)).containsExactly("0=0", "1=1");
            assertThat(PARIS.run("status").out()).doesNotContain("set aside");
            assertThatThrownBy(transactional::commitTransaction).isInstanceOf(KafkaException.class);
        }

        awaitEqual(ORDERS, PRICES, BOTH, SCHEMAS);
        assertThat(PARIS.succeed("schema list")).contains("early", "late").doesNotContain("stray");
        assertThat(PARIS.read(new TopicPartition("lost._schemas", 0)))
                .singleElement()
                .asString()
                .contains("stray", "long");
        assertThat(PARIS.read(ORDERS)).containsExactly("0=0", "1=1", "2=2", "3=100", "4=101");
        assertThat(PARIS.read(new TopicPartition("lost.prices", 0))).containsExactly("0=0");
        assertThat(PARIS.read(new TopicPartition("lost.both", 0))).containsExactly("0=0");
        assertSavedOrders();
        assertThat(PARIS.admin()
                        .listConsumerGroupOffsets("audit")
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .get(ORDERS)
                        .offset())
                .isEqualTo(3);
        assertThatThrownBy(() -> PARIS.write(ORDERS, 0, 1)).hasCauseInstanceOf(InvalidRecordException.class);
        assertThat(LYON.succeed("link reverse dr")).contains("was started earlier", "has 5 records");
    }

    private static void assertSavedOrders() {
        List<ConsumerRecord<String, String>> saved = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", PARIS.bootstrap(), "fetch.max.wait.ms", 10),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(LOST_ORDERS));
            consumer.seek(LOST_ORDERS, 0);
            while (saved.size() < 5) {
                consumer.poll(Duration.ofMillis(20)).forEach(saved::add);
            }
        }
        assertThat(saved)
                .extracting(record ->
                        new String(record.headers().lastHeader("lost.offset").value(), UTF_8))
                .containsExactly("3", "4", "5", "6", "7");
        assertThat(saved.get(2)).satisfies(record -> {
            assertThat(record.key()).isEqualTo("key");
            assertThat(record.value()).isNull();
            assertThat(record.timestamp()).isEqualTo(1_234);
            assertThat(record.headers())
                    .extracting(header -> header.key() + "=" + new String(header.value(), UTF_8))
                    .containsExactly("trace=t1", "lost.partition=1", "lost.offset=5");
        });
        assertThat(saved.get(3).value().equals(LARGE))
                .as("the large record is unchanged")
                .isTrue();
        assertThat(saved.get(4).value()).isEqualTo("committed");
    }

    private static KafkaProducer<String, String> producer(ClusterFixture cluster, Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", cluster.bootstrap());
        return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
    }

    private static void awaitEqual(TopicPartition... partitions) {
        for (TopicPartition partition : partitions) {
            await().atMost(Duration.ofMinutes(1))
                    .pollDelay(Duration.ZERO)
                    .untilAsserted(() -> assertThat(PARIS.read(partition)).isEqualTo(LYON.read(partition)));
        }
    }
}
