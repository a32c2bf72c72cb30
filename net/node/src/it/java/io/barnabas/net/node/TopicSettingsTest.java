package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.segment.SegmentWalk;
import io.barnabas.net.broker.connection.testing.KafkaSocket;
import io.barnabas.seeds.LiveFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Settings of topics on a node that runs, changed and observed by Kafka's own clients. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
@Execution(ExecutionMode.CONCURRENT)
class TopicSettingsTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir
    Path directory;

    private TestCluster nodes;
    private Admin admin;
    private KafkaProducer<String, String> producer;

    @BeforeEach
    void start() throws Exception {
        nodes = new TestCluster(directory, 1);
        nodes.startAll();
        admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()));
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", nodes.bootstrap(), "linger.ms", "20", "compression.type", "gzip"),
                new StringSerializer(),
                new StringSerializer());
    }

    @AfterEach
    void stop() {
        producer.close(Duration.ZERO);
        admin.close();
        nodes.close();
    }

    private void create(String topic, Map<String, String> configs) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(configs)))
                .all()
                .get();
    }

    private void alter(String topic, AlterConfigOp.OpType operation, String name, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.TOPIC, topic),
                        List.of(new AlterConfigOp(new ConfigEntry(name, value), operation))))
                .all()
                .get();
    }

    private RecordMetadata send(String topic, Long timestamp, String key, String value)
            throws ExecutionException, InterruptedException {
        return producer.send(new ProducerRecord<>(topic, 0, timestamp, key, value))
                .get();
    }

    private List<ConsumerRecord<String, String>> readAll(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", nodes.bootstrap()), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            long giveUp = System.nanoTime() + TIMEOUT.toNanos();
            while (consumer.position(partition) < end && System.nanoTime() < giveUp) {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            }
        }
        return records;
    }

    /** The codecs of the batches in the only segment file there is, in order. */
    private List<CompressionType> codecs() throws IOException {
        Path partitions = nodes.config(1).logDirs().getFirst().resolve("partitions");
        Path segment = LiveFiles.in(partitions).stream()
                .filter(file -> file.endsWith("00000000000000000000.log"))
                .findFirst()
                .orElseThrow();
        List<CompressionType> codecs = new ArrayList<>();
        try (SegmentWalk walk = new SegmentWalk(segment)) {
            for (SegmentWalk.Step step = walk.next(0); step != null; step = walk.next(0)) {
                int codec = ((SegmentWalk.Batch) step).header().compressionId();
                codecs.add(CompressionType.forId(codec));
            }
        }
        return codecs;
    }

    @Test
    void aChangedSettingHoldsWithoutARestart() throws Exception {
        create("events", Map.of());
        long own = System.currentTimeMillis() - 86_400_000;
        assertThat(send("events", own, "a", "created").timestamp()).isEqualTo(own);

        alter("events", AlterConfigOp.OpType.SET, "message.timestamp.type", "LogAppendTime");
        long before = System.currentTimeMillis();
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(send("events", own, "a", "appended").timestamp())
                                .isBetween(before, System.currentTimeMillis()));
        alter("events", AlterConfigOp.OpType.DELETE, "message.timestamp.type", "");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(
                                send("events", own, "a", "created again").timestamp())
                        .isEqualTo(own));

        List<ConsumerRecord<String, String>> records = readAll("events");
        assertThat(records.getFirst().timestampType()).isEqualTo(TimestampType.CREATE_TIME);
        assertThat(records)
                .filteredOn(record -> record.timestampType() == TimestampType.LOG_APPEND_TIME)
                .isNotEmpty()
                .allMatch(record -> record.timestamp() >= before);
        assertThat(records.getLast().timestamp()).isEqualTo(own);
    }

    @Test
    void aBatchSentTwiceIsAnsweredWithTheTimeOfItsFirstAppend() throws Exception {
        create("stamped", Map.of("message.timestamp.type", "LogAppendTime"));
        send("stamped", null, "a", "the partition has a leader");
        PartitionProduceResponse first = sendSameBatch("stamped");
        assertThat(first.logAppendTimeMs()).isPositive();
        assertThat(sendSameBatch("stamped")).isEqualTo(first);

        create("plain", Map.of());
        send("plain", null, "a", "the partition has a leader");
        assertThat(sendSameBatch("plain")).isEqualTo(sendSameBatch("plain"));
    }

    private PartitionProduceResponse sendSameBatch(String topic) throws IOException {
        MemoryRecords batch = MemoryRecords.withIdempotentRecords(
                Compression.NONE, 77, (short) 0, 0, new SimpleRecord(5, new byte[1]));
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(60_000);
        request.topicData()
                .add(new TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new PartitionProduceData().setRecords(batch))));
        int port = Integer.parseInt(nodes.bootstrap().replaceAll(".*:", ""));
        try (KafkaSocket socket = new KafkaSocket(port)) {
            return socket.call(ApiKeys.PRODUCE, 11, request, ProduceResponseData.class)
                    .responses()
                    .iterator()
                    .next()
                    .partitionResponses()
                    .getFirst();
        }
    }

    @Test
    void batchesAreStoredWithTheCodecThatTheTopicNames() throws Exception {
        create("events", Map.of("compression.type", "zstd"));
        List<String> sent = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            String value = "value-" + i + "-" + "x".repeat(i);
            sent.add(value);
            producer.send(new ProducerRecord<>("events", 0, "k" + i, value));
        }
        producer.flush();
        // The batches reach the file within a second.
        await().atMost(TIMEOUT).ignoreExceptions().until(() -> !codecs().isEmpty());
        assertThat(codecs()).containsOnly(CompressionType.ZSTD);

        alter("events", AlterConfigOp.OpType.SET, "compression.type", "producer");
        await().atMost(TIMEOUT).untilAsserted(() -> {
            sent.add("more");
            send("events", null, "k", "more");
            assertThat(codecs()).endsWith(CompressionType.GZIP);
        });
        assertThat(readAll("events")).extracting(ConsumerRecord::value).containsExactlyElementsOf(sent);
    }

    @Test
    void recordsThatATopicDoesNotTakeAreRefused() throws Exception {
        create("events", Map.of("message.timestamp.before.max.ms", "60000", "cleanup.policy", "compact"));
        long now = System.currentTimeMillis();
        send("events", now, "key", "good");
        assertThatThrownBy(() -> send("events", now - 120_000, "key", "late"))
                .hasCauseInstanceOf(InvalidTimestampException.class)
                .hasMessageContaining("message.timestamp.before.max.ms");
        assertThatThrownBy(() -> send("events", now + 7_200_000, "key", "early"))
                .hasCauseInstanceOf(InvalidTimestampException.class);
        assertThatThrownBy(() -> send("events", now, null, "keyless"))
                .hasCauseInstanceOf(InvalidRecordException.class)
                .hasMessageContaining("without key");
        assertThat(readAll("events")).extracting(ConsumerRecord::value).containsExactly("good");
    }

    @Test
    void settingsAreDescribedWithAllThatStandsBehindThem() throws Exception {
        create("events", Map.of("retention.ms", "60000"));
        alter("events", AlterConfigOp.OpType.APPEND, "cleanup.policy", "compact");
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "events");

        Map<ConfigResource, Config> described = await().atMost(TIMEOUT)
                .until(
                        () -> admin.describeConfigs(
                                        List.of(topic),
                                        new DescribeConfigsOptions()
                                                .includeSynonyms(true)
                                                .includeDocumentation(true))
                                .all()
                                .get(),
                        found -> found.get(topic).get("cleanup.policy").value().equals("delete,compact"));

        ConfigEntry retention = described.get(topic).get("retention.ms");
        assertThat(retention.value()).isEqualTo("60000");
        assertThat(retention.source()).isEqualTo(ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG);
        assertThat(retention.type()).isEqualTo(ConfigEntry.ConfigType.LONG);
        assertThat(retention.documentation()).isNotBlank();
        assertThat(retention.synonyms())
                .extracting(ConfigEntry.ConfigSynonym::name, ConfigEntry.ConfigSynonym::value)
                .containsExactly(tuple("retention.ms", "60000"), tuple("log.retention.hours", "168"));
        assertThat(described.get(topic).get("segment.ms").value()).isEqualTo("604800000");
        assertThat(described.get(topic).get("min.cleanable.dirty.ratio").type())
                .isEqualTo(ConfigEntry.ConfigType.DOUBLE);

        assertThatThrownBy(() -> admin.incrementalAlterConfigs(
                                Map.of(
                                        topic,
                                        List.of(new AlterConfigOp(
                                                new ConfigEntry("max.message.bytes", "99999999"),
                                                AlterConfigOp.OpType.SET))),
                                new AlterConfigsOptions().validateOnly(true))
                        .all()
                        .get())
                .hasCauseInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining("message.max.bytes");
    }

    @Test
    void aTopicMayTakeLargerRecordsThanItsNodesOtherwiseDo() throws Exception {
        byte[] picture = new byte[15_000_000];
        new Random(1).nextBytes(picture);
        try (TestCluster three = new TestCluster(directory.resolve("three"), 3)) {
            three.startAll();
            Map<String, Object> config = Map.of(
                    "bootstrap.servers",
                    three.bootstrap(),
                    "max.request.size",
                    16_000_000,
                    "buffer.memory",
                    64_000_000L);
            NewTopic pictures = new NewTopic("pictures", 1, (short) 3).configs(Map.of("max.message.bytes", "16000000"));
            try (Admin client = Admin.create(config);
                    KafkaProducer<byte[], byte[]> producer =
                            new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
                client.createTopics(List.of(pictures)).all().get();
                for (int i = 0; i < 3; i++) {
                    assertThat(producer.send(new ProducerRecord<>("pictures", picture))
                                    .get()
                                    .offset())
                            .isEqualTo(i);
                }
            }
        }
    }
}
