package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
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

/** Kafka's clients on a topic whose older records are only in a shared directory. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class TieredStorageClusterTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final ConfigResource TOPIC = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
    private static final ConfigResource NODES = new ConfigResource(ConfigResource.Type.BROKER, "");
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int RECORDS = 50;
    private static final List<Long> ALL = LongStream.range(0, RECORDS).boxed().toList();

    @TempDir
    Path directory;

    private final long firstMs = System.currentTimeMillis() - 60_000;

    @Test
    void clientsSeeOneLogAndNoSettingCutsItOffByMistake() throws Exception {
        Map<String, String> racks = Map.of(
                "broker.rack",
                "rack-" + TestCluster.ID,
                "replica.selector.class",
                "org.apache.kafka.common.replica.RackAwareReplicaSelector");
        Path bucket = directory.resolve("a bucket");
        try (TestCluster nodes = new TestCluster(directory, 3, racks)) {
            nodes.startAll();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()))) {
                admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1, 2, 3)))
                                .configs(Map.of("segment.bytes", "1048576", "local.retention.bytes", "0"))))
                        .all()
                        .get();
                produce(nodes);
                refused(admin, TOPIC, "remote.storage.enable", "true", "storage.url");
                refused(admin, NODES, "storage.url", "ftp://host/backup", "s3://");
                refused(
                        admin,
                        new ConfigResource(ConfigResource.Type.BROKER, "1"),
                        "storage.url",
                        bucket.toString(),
                        "all nodes");
                set(admin, NODES, "storage.url", bucket.toString());
                set(admin, NODES, "storage.backup.interval.ms", "1000");
                await().atMost(TIMEOUT)
                        .ignoreExceptions()
                        .untilAsserted(() -> set(admin, TOPIC, "remote.storage.enable", "true"));
                await().atMost(TIMEOUT)
                        .until(() -> offset(admin, OffsetSpec.earliestLocal()) == 40
                                && offset(admin, OffsetSpec.latestTiered()) == RECORDS - 1);

                readAcrossAChangeOfLeader(nodes);
                assertThat(offset(admin, OffsetSpec.earliest())).isZero();
                assertThat(offset(admin, OffsetSpec.forTimestamp(firstMs + 17))).isEqualTo(17);
                readAsAQueue(nodes, admin);

                refused(admin, TOPIC, "local.retention.ms", "-1", "retention.ms=604800000");
                refused(admin, TOPIC, "remote.storage.enable", "false", "remote.log.delete.on.disable");
                refused(admin, NODES, "storage.url", null, "'orders' has records");
                Path other = Files.createDirectory(directory.resolve("other"));
                refused(admin, NODES, "storage.url", other.toUri().toString(), "copy the directory");
                Files.move(bucket, other, StandardCopyOption.REPLACE_EXISTING);
                set(admin, NODES, "storage.url", other.toUri().toString());
                admin.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(5)))
                        .all()
                        .get();
                assertThat(TestRecords.readAll(nodes, ORDERS)).hasSize(RECORDS - 5);

                switchOffAndOn(admin);
            }
        }
    }

    private void produce(TestCluster nodes) {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", nodes.bootstrap()), new StringSerializer(), new StringSerializer())) {
            ALL.forEach(i -> producer.send(new ProducerRecord<>("orders", 0, firstMs + i, "k", "x".repeat(100_000))));
        }
    }

    /** The consumer validates its position by an epoch of old records, and is in the rack of a follower. */
    private static void readAcrossAChangeOfLeader(TestCluster nodes) {
        List<Long> read = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        nodes.bootstrap(),
                        "auto.offset.reset",
                        "none",
                        "client.rack",
                        "rack-3",
                        "max.partition.fetch.bytes",
                        "1"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(ORDERS));
            consumer.seek(ORDERS, 0);
            for (int count : List.of(3, RECORDS)) {
                await().atMost(TIMEOUT)
                        .pollInterval(Duration.ofMillis(1))
                        .pollInSameThread()
                        .until(() -> {
                            consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.offset()));
                            return read.size() >= count;
                        });
                if (count < RECORDS) {
                    nodes.stop(1);
                }
            }
        }
        nodes.start(1);
        assertThat(read).isEqualTo(ALL);
    }

    private static void readAsAQueue(TestCluster nodes, Admin admin) throws Exception {
        set(admin, new ConfigResource(ConfigResource.Type.GROUP, "queue"), "share.auto.offset.reset", "earliest");
        Set<Long> read = new TreeSet<>();
        try (KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(
                Map.of("bootstrap.servers", nodes.bootstrap(), "group.id", "queue"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(1))
                    .pollInSameThread()
                    .until(() -> {
                        consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.offset()));
                        return read.contains(RECORDS - 1L);
                    });
        }
        assertThat(read).containsExactlyElementsOf(ALL);
    }

    /** Records that were given up stay away. */
    private static void switchOffAndOn(Admin admin) throws Exception {
        set(admin, TOPIC, "remote.log.delete.on.disable", "true");
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> set(admin, TOPIC, "remote.storage.enable", "false"));
        await().atMost(TIMEOUT).until(() -> offset(admin, OffsetSpec.earliest()) == 40);
        assertThat(offset(admin, OffsetSpec.latestTiered())).isEqualTo(-1);
        set(admin, TOPIC, "remote.storage.enable", "true");
        await().atMost(TIMEOUT).until(() -> offset(admin, OffsetSpec.latestTiered()) == RECORDS - 1);
        assertThat(offset(admin, OffsetSpec.earliest())).isEqualTo(40);
    }

    private static long offset(Admin admin, OffsetSpec spec) throws Exception {
        return admin.listOffsets(Map.of(ORDERS, spec))
                .partitionResult(ORDERS)
                .get()
                .offset();
    }

    private static void set(Admin admin, ConfigResource resource, String key, String value) throws Exception {
        AlterConfigOp.OpType type = value == null ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET;
        admin.incrementalAlterConfigs(Map.of(resource, List.of(new AlterConfigOp(new ConfigEntry(key, value), type))))
                .all()
                .get();
    }

    private static void refused(Admin admin, ConfigResource resource, String key, String value, String cause) {
        assertThatThrownBy(() -> set(admin, resource, key, value)).hasMessageContaining(cause);
    }
}
