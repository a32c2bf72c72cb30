package io.barnabas.net.node;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Program that leaves something of every kind in a new cluster of one node. {@code make-release-data.sh} runs it against a
 * release, whose data {@link ReleaseDataTest} reads for ever after: what is written here never changes, it only grows.
 */
public final class ReleaseData {

    static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");
    static final String COMPACTED = "compacted";
    static final String TRIMMED = "trimmed";
    static final String LEDGER = "ledger";

    static final int RECORDS = 20;
    static final int KEYS = 4;
    static final int TRIMMED_TO = 7;

    static final ClientQuotaEntity ANNA = new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "anna"));
    static final String PASSWORD = "anna's secret";
    static final AclBinding RULE = new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, "gzip", PatternType.LITERAL),
            new AccessControlEntry("User:anna", "*", AclOperation.READ, AclPermissionType.ALLOW));

    private static final int SEGMENT_MS = 100;

    private final Map<String, Object> cluster;

    private ReleaseData(String bootstrap) {
        this.cluster = Map.of("bootstrap.servers", bootstrap);
    }

    /** The record at an offset of any topic. */
    static ProducerRecord<String, String> record(String topic, int offset) {
        ProducerRecord<String, String> record = new ProducerRecord<>(
                topic,
                0,
                1_700_000_000_000L + 1_000L * offset,
                "k" + offset % KEYS,
                ("value " + offset + " ").repeat(5));
        record.headers().add("offset", Integer.toString(offset).getBytes(StandardCharsets.UTF_8));
        return record;
    }

    private Map<String, Object> with(Map<String, Object> more) {
        Map<String, Object> all = new HashMap<>(cluster);
        all.putAll(more);
        return all;
    }

    private KafkaProducer<String, String> producer(Map<String, Object> more) {
        return new KafkaProducer<>(with(more), new StringSerializer(), new StringSerializer());
    }

    private void produce(String topic, Map<String, Object> more) throws InterruptedException, ExecutionException {
        try (KafkaProducer<String, String> producer = producer(more)) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(record(topic, i)).get();
            }
        }
    }

    private void topics(Admin admin) throws InterruptedException, ExecutionException {
        List<NewTopic> topics = new ArrayList<>();
        CODECS.forEach(codec -> topics.add(new NewTopic(codec, 1, (short) 1)));
        topics.add(new NewTopic(COMPACTED, 1, (short) 1)
                .configs(Map.of(
                        "cleanup.policy",
                        "compact",
                        "segment.ms",
                        Integer.toString(SEGMENT_MS),
                        "min.cleanable.dirty.ratio",
                        "0")));
        topics.add(new NewTopic(TRIMMED, 1, (short) 1));
        topics.add(new NewTopic(LEDGER, 1, (short) 1));
        topics.add(new NewTopic("deleted", 1, (short) 1));
        admin.createTopics(topics).all().get();
        admin.deleteTopics(List.of("deleted")).all().get();
        admin.createPartitions(Map.of("none", NewPartitions.increaseTo(3)))
                .all()
                .get();
        for (String codec : CODECS) {
            produce(codec, Map.of("compression.type", codec));
        }
        produce(TRIMMED, Map.of());
        admin.deleteRecords(Map.of(new TopicPartition(TRIMMED, 0), RecordsToDelete.beforeOffset(TRIMMED_TO)))
                .all()
                .get();
        produce(COMPACTED, Map.of());
        // Another record begins a segment, which is left alone; of those before it one of each key stays.
        Thread.sleep(2 * SEGMENT_MS);
        try (KafkaProducer<String, String> producer = producer(Map.of())) {
            producer.send(record(COMPACTED, RECORDS)).get();
        }
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (earliestCompacted() < RECORDS - KEYS) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("the topic was not compacted within a minute");
            }
            Thread.sleep(SEGMENT_MS);
        }
    }

    private long earliestCompacted() {
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(cluster, new StringDeserializer(), new StringDeserializer())) {
            TopicPartition partition = new TopicPartition(COMPACTED, 0);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            return consumer.poll(Duration.ofSeconds(10)).iterator().next().offset();
        }
    }

    /** Markers take offsets too: the first three transactions end at 5, 11 and 14. */
    private void transactions() throws InterruptedException, ExecutionException {
        transaction("committed", 0, 5).commitTransaction();
        transaction("aborted", 6, 11).abortTransaction();
        KafkaProducer<String, String> withOffsets = transaction("with-offsets", 12, 14);
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                with(Map.of("group.id", "transactional")), new StringDeserializer(), new StringDeserializer())) {
            withOffsets.sendOffsetsToTransaction(
                    Map.of(new TopicPartition("gzip", 0), new OffsetAndMetadata(7, "in a transaction")),
                    consumer.groupMetadata());
        }
        withOffsets.commitTransaction();
        transaction("open", 15, RECORDS);
    }

    private KafkaProducer<String, String> transaction(String id, int from, int to)
            throws InterruptedException, ExecutionException {
        KafkaProducer<String, String> producer = producer(Map.of("transactional.id", id));
        producer.initTransactions();
        producer.beginTransaction();
        for (int i = from; i < to; i++) {
            producer.send(record(LEDGER, i)).get();
        }
        return producer;
    }

    /** Of each kind of group one, with a member that is still there in the end. */
    private void groups() {
        int offset = 10;
        for (String protocol : List.of("classic", "consumer")) {
            KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                    with(Map.of("group.id", protocol, "group.protocol", protocol, "auto.offset.reset", "earliest")),
                    new StringDeserializer(),
                    new StringDeserializer());
            consumer.subscribe(List.of("gzip"));
            while (consumer.poll(Duration.ofMillis(100)).isEmpty()) {
                // It still joins.
            }
            consumer.commitSync(
                    Map.of(new TopicPartition("gzip", 0), new OffsetAndMetadata(offset++, Optional.of(0), protocol)));
        }
        KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(
                with(Map.of("group.id", "share", "share.acknowledgement.mode", "explicit")),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(Set.of("gzip"));
        int seen = 0;
        while (seen < RECORDS) {
            for (var record : consumer.poll(Duration.ofMillis(100))) {
                seen++;
                consumer.acknowledge(record, record.offset() < 8 ? AcknowledgeType.ACCEPT : AcknowledgeType.RELEASE);
            }
            consumer.commitSync();
        }
    }

    private static void settings(Admin admin) throws InterruptedException, ExecutionException {
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.TOPIC, "zstd"),
                        List.of(set("retention.bytes", "123456789")),
                        new ConfigResource(ConfigResource.Type.BROKER, "1"),
                        List.of(set("node.drained", "true")),
                        new ConfigResource(ConfigResource.Type.GROUP, "share"),
                        List.of(set("share.auto.offset.reset", "earliest"))))
                .all()
                .get();
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        "anna", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4_096), PASSWORD)))
                .all()
                .get();
        admin.createAcls(List.of(RULE)).all().get();
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                        ANNA, List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1_048_576.0)))))
                .all()
                .get();
    }

    private static AlterConfigOp set(String key, String value) {
        return new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
    }

    /** @param args where the node listens */
    public static void main(String[] args) throws Exception {
        ReleaseData data = new ReleaseData(args[0]);
        try (Admin admin = Admin.create(data.cluster)) {
            data.topics(admin);
            settings(admin);
        }
        data.groups();
        data.transactions();
        // Clients that are closed would leave their groups, and abort the open transaction.
        Runtime.getRuntime().halt(0);
    }
}
