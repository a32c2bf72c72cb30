import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A cluster as one user sees it through Kafka's Java clients. */
final class Cluster implements AutoCloseable {

    final Admin admin;
    private final Map<String, Object> settings;

    Cluster(Map<String, Object> settings) {
        this.settings = settings;
        this.admin = Admin.create(settings);
    }

    /** Returns the client settings for a SCRAM login. */
    static Map<String, Object> login(String user, String password) {
        return Map.of(
                "sasl.mechanism",
                "SCRAM-SHA-512",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
                        .formatted(user, password));
    }

    Cluster as(String user, String password) {
        return new Cluster(with(login(user, password)));
    }

    private Map<String, Object> with(Map<String, Object> more) {
        Map<String, Object> all = new HashMap<>(settings);
        all.putAll(more);
        return all;
    }

    void create(String topic, int partitions, Map<String, String> config) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1).configs(config))).all().get();
    }

    Set<String> topics() throws Exception {
        return admin.listTopics().names().get();
    }

    List<TopicPartition> partitions(String topic) throws Exception {
        return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().stream()
                .map(partition -> new TopicPartition(topic, partition.partition()))
                .toList();
    }

    String setting(String topic, String name) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return admin.describeConfigs(List.of(resource)).all().get().get(resource).get(name).value();
    }

    void set(String topic, String name, String value) throws Exception {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(change))).all().get();
    }

    /** Returns an offset of the topic's first partition. */
    long offset(String topic, OffsetSpec which) throws Exception {
        TopicPartition partition = new TopicPartition(topic, 0);
        return admin.listOffsets(Map.of(partition, which)).partitionResult(partition).get().offset();
    }

    Map<TopicPartition, Long> offsets(String group) throws Exception {
        return admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().offset()));
    }

    KafkaProducer<String, String> producer(Map<String, Object> more) {
        return new KafkaProducer<>(with(more), new StringSerializer(), new StringSerializer());
    }

    /** Writes compressed records with keys and a header, and returns the offset of the last one. */
    long write(String topic, int count, IntFunction<String> key) throws Exception {
        try (KafkaProducer<String, String> producer = producer(Map.of("compression.type", "zstd", "batch.size", "1024"))) {
            List<Future<RecordMetadata>> sent = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                ProducerRecord<String, String> record = new ProducerRecord<>(topic, key.apply(i), "value " + System.nanoTime());
                record.headers().add("number", Integer.toString(i).getBytes(StandardCharsets.UTF_8));
                sent.add(producer.send(record));
            }
            for (Future<RecordMetadata> acknowledgement : sent) {
                acknowledgement.get();
            }
            return sent.getLast().get().offset();
        }
    }

    long write(String topic, int count) throws Exception {
        return write(topic, count, i -> "key " + i);
    }

    private KafkaConsumer<String, String> consumer(Map<String, Object> more) {
        Map<String, Object> all = with(more);
        all.putAll(Map.of(
                "isolation.level", "read_committed",
                "auto.offset.reset", "earliest",
                "enable.auto.commit", "false",
                "allow.auto.create.topics", "false",
                "fetch.max.wait.ms", "50"));
        return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    }

    /** Returns the committed records in the order of partitions and offsets, each with everything that a consumer sees. */
    List<String> read(String topic) throws Exception {
        List<String> records = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = consumer(Map.of())) {
            for (TopicPartition partition : partitions(topic)) {
                consumer.assign(List.of(partition));
                long end = consumer.endOffsets(List.of(partition)).get(partition);
                long deadline = Checks.deadline();
                while (consumer.position(partition) < end) {
                    Checks.check(System.nanoTime() < deadline, "cannot read " + partition + " up to " + end);
                    consumer.poll(Duration.ofMillis(50)).forEach(record -> records.add(text(record)));
                }
            }
        }
        return records;
    }

    /** Reads records as a member of a group, commits, and leaves. */
    List<String> consume(String group, String topic, int count) {
        List<String> records = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = consumer(Map.of("group.id", group, "max.poll.records", "1"))) {
            consumer.subscribe(List.of(topic));
            long deadline = Checks.deadline();
            while (records.size() < count) {
                Checks.check(System.nanoTime() < deadline, group + " got " + records.size() + " records, not " + count);
                consumer.poll(Duration.ofMillis(50)).forEach(record -> records.add(text(record)));
            }
            consumer.commitSync();
        }
        return records;
    }

    private static String text(ConsumerRecord<String, String> record) {
        return "%s@%s %s=%s %s %s %s".formatted(
                record.partition(), record.offset(), record.key(), record.value(),
                record.timestampType(), record.timestamp(), record.headers());
    }

    @Override
    public void close() {
        admin.close();
    }
}
