package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A stock Kafka Streams application with {@code group.protocol=streams} (KIP-1071) that counts words exactly once. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class StreamsGroupsClusterTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String GROUP = "counter";
    private static final List<String> WORDS = List.of("castle", "village", "inn", "letter", "snow", "bridge");
    private static final String POISON = "poison";

    @TempDir
    private Path directory;

    private final List<KafkaStreams> instances = new ArrayList<>();
    private final List<String> counted = new ArrayList<>();
    private final List<String> expected = new ArrayList<>();
    private TestCluster nodes;
    private Admin admin;
    private KafkaProducer<String, String> producer;
    private KafkaConsumer<String, String> results;

    @BeforeEach
    void startNodes() throws Exception {
        nodes = new TestCluster(
                directory,
                3,
                Map.of(
                        "group.streams.initial.rebalance.delay.ms",
                        "0",
                        "group.streams.heartbeat.interval.ms",
                        "200",
                        "group.streams.min.session.timeout.ms",
                        "3000"));
        nodes.startAll();
        Map<String, Object> client = Map.of(
                "bootstrap.servers",
                nodes.bootstrap(),
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest");
        admin = Admin.create(client);
        admin.createTopics(List.of(new NewTopic("words", 2, (short) 3), new NewTopic("counts", 1, (short) 3)))
                .all()
                .get();
        producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
        results = new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer());
        results.assign(List.of(new TopicPartition("counts", 0)));
    }

    @AfterEach
    void stop() {
        instances.forEach(instance -> instance.close(TIMEOUT));
        results.close();
        producer.close();
        admin.close();
        nodes.close();
    }

    @Test
    void anApplicationGrowsLosesItsCoordinatorAndShutsDown() throws Exception {
        TopicPartition skipped = new TopicPartition("words", 0);
        producer.send(new ProducerRecord<>("words", 0, null, "read by the classic group"))
                .get();
        admin.alterConsumerGroupOffsets(GROUP, Map.of(skipped, new OffsetAndMetadata(1)))
                .all()
                .get();
        KafkaStreams first = startInstance();
        countOnceMore();

        set("streams.num.standby.replicas", "1");
        KafkaStreams second = startInstance();
        countOnceMore();
        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(describe().groupState()).isEqualTo(GroupState.STABLE);
            assertThat(first.streamsMetadataForStore("totals")).hasSize(2).allSatisfy(instance -> {
                assertThat(instance.topicPartitions()).hasSize(2);
                assertThat(instance.standbyTopicPartitions()).hasSize(1);
            });
        });

        StreamsGroupDescription before = describe();
        nodes.stop(before.coordinator().id());
        countOnceMore();
        assertThat(describe().groupEpoch()).isEqualTo(before.groupEpoch());

        first.close();
        countOnceMore();

        // An instance that fails does not leave its group.
        set("streams.session.timeout.ms", "3000");
        KafkaStreams third = startInstance();
        await().atMost(TIMEOUT).until(() -> third.state() == KafkaStreams.State.RUNNING);
        producer.send(new ProducerRecord<>("words", POISON));
        await().atMost(TIMEOUT)
                .until(() -> second.state() == KafkaStreams.State.ERROR && third.state() == KafkaStreams.State.ERROR);
        await().atMost(TIMEOUT).until(() -> describe().groupState() == GroupState.EMPTY);
        admin.deleteStreamsGroupOffsets(GROUP, Set.of(skipped)).all().get();
        admin.deleteStreamsGroups(List.of(GROUP)).all().get();
    }

    private void set(String key, String value) throws Exception {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, GROUP), List.of(change)))
                .all()
                .get();
    }

    private KafkaStreams startInstance() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("words")
                .peek((key, word) -> {
                    if (word.equals(POISON)) {
                        throw new IllegalArgumentException(word);
                    }
                })
                .groupBy((key, word) -> word)
                .count(Materialized.<String, Long>as(Stores.inMemoryKeyValueStore("totals"))
                        .withCachingDisabled())
                .toStream()
                .mapValues((word, count) -> word + count)
                .to("counts");
        Properties settings = new Properties();
        settings.put("bootstrap.servers", nodes.bootstrap());
        settings.put("application.id", GROUP);
        settings.put("group.protocol", "streams");
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("replication.factor", 3);
        settings.put("application.server", "localhost:" + (1 + instances.size()));
        settings.put("state.dir", directory.resolve("state-" + instances.size()).toString());
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        KafkaStreams instance = new KafkaStreams(builder.build(), settings);
        instance.setUncaughtExceptionHandler(error -> StreamThreadExceptionResponse.SHUTDOWN_APPLICATION);
        instances.add(instance);
        instance.start();
        return instance;
    }

    private void countOnceMore() {
        int round = 1 + expected.size() / WORDS.size();
        for (String word : WORDS) {
            producer.send(new ProducerRecord<>("words", expected.size() % 2, null, word));
            expected.add(word + round);
        }
        await().atMost(TIMEOUT).pollInSameThread().untilAsserted(() -> {
            results.poll(Duration.ofMillis(50)).forEach(record -> counted.add(record.value()));
            assertThat(counted).containsExactlyInAnyOrderElementsOf(expected);
        });
    }

    private StreamsGroupDescription describe() throws Exception {
        return admin.describeStreamsGroups(List.of(GROUP)).all().get().get(GROUP);
    }
}
