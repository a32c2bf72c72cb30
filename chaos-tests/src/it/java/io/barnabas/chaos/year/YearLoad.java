package io.barnabas.chaos.year;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.cli.bench.load.BenchTopic;
import io.barnabas.cli.shared.ClusterClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;

/** A steady load on all features, in which a day is a second. All that it creates expires or is deleted. */
final class YearLoad implements AutoCloseable {
    private static final String VALUE = "v".repeat(200);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int PARTITIONS = 2;

    private final ChaosCluster cluster;
    private final ChaosCluster standby;
    private final List<MeasuredNode> nodes;
    private final Admin admin;
    private final Admin standbyAdmin;
    private final KafkaProducer<String, String> producer;
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(12);
    private final Map<String, Long> successes = new ConcurrentHashMap<>();

    private interface Job {
        void run(int round) throws Exception;
    }

    YearLoad(ChaosCluster cluster, ChaosCluster standby, List<MeasuredNode> nodes) {
        this.cluster = cluster;
        this.standby = standby;
        this.nodes = nodes;
        this.admin = cluster.admin();
        this.standbyAdmin = standby.admin();
        this.producer = new KafkaProducer<>(client(Map.of()));
    }

    void start(Map<String, String> storage) throws Exception {
        configure(ConfigResource.Type.BROKER, "", storage, AlterConfigOp.OpType.SET);
        create("events", Map.of("key.filter.enable", "true"));
        create(
                "tiered",
                Map.of("remote.storage.enable", "true", "local.retention.ms", "3000", "key.filter.enable", "true"));
        create("state", Map.of("cleanup.policy", "compact"));
        create("jobs", Map.of("delay.enable", "true"));
        create("dlq.jobs", Map.of("errors.deadletterqueue.group.enable", "true"));
        create("typed", Map.of("confluent.value.schema.validation", "true"));
        standby.command(
                Duration.ofMinutes(2), "link", "create", "year", "--from", cluster.bootstrap(), "--topic", "events");

        every(1, "days of records", this::write);
        every(3, "transactional ids", this::transact);
        every(3, "short-lived producers", _ -> writeOnce("events"));
        every(5, "groups", this::consume);
        every(10, "queues", this::takeJobs);
        every(10, "topics", this::useTopic);
        every(5, "writes with a schema", this::writeTyped);
        every(5, "key searches", this::search);
        every(10, "scrapes", round -> node(round).get("/metrics"));
        every(21, "changes of the preferred leader", this::changeLeaders);
    }

    /** Returns a count for each feature, which rises while the feature works. */
    Map<String, Long> work() throws Exception {
        Map<String, Long> work = new TreeMap<>(successes);
        work.put("expired records", offset(admin, "events", OffsetSpec.earliest()));
        work.put("expired tiered records", offset(admin, "tiered", OffsetSpec.earliest()));
        work.put("uploaded records", offset(admin, "tiered", OffsetSpec.latestTiered()));
        work.put("delayed records", offset(admin, "jobs", OffsetSpec.latest()));
        work.put("dead letters", offset(admin, "dlq.jobs", OffsetSpec.latest()));
        work.put("mirrored records", offset(standbyAdmin, "events", OffsetSpec.latest()));
        ConsumerRecord<String, String> oldest = oldest("state");
        work.put("compacted offsets", oldest.offset());
        work.put("leader epochs", (long) oldest.leaderEpoch().orElseThrow());
        for (MeasuredNode node : nodes) {
            work.merge(
                    "time of the last backup",
                    (long) node.metric("barnabas_storage_backup_timestamp_seconds"),
                    Math::max);
        }
        return work;
    }

    private void every(int days, String name, Job job) {
        AtomicInteger rounds = new AtomicInteger();
        successes.put(name, 0L);
        Runnable attempt = () -> {
            try {
                job.run(rounds.getAndIncrement());
                successes.merge(name, 1L, Long::sum);
            } catch (Exception | AssertionError e) {
                // A change of the leader can fail a round. The test judges the number of successes.
                System.out.println("A round of " + name + " has failed: " + e);
            }
        };
        var _ = threads.scheduleAtFixedRate(attempt, 0, days, TimeUnit.SECONDS);
    }

    private void write(int day) throws Exception {
        for (int i = 0; i < 50; i++) {
            var _ = producer.send(new ProducerRecord<>("events", "key-" + i, VALUE));
            var _ = producer.send(new ProducerRecord<>("tiered", "key-" + i, VALUE));
            var _ = producer.send(new ProducerRecord<>("state", day + "-" + i, VALUE));
            var _ = producer.send(new ProducerRecord<>("state", (day - 3) + "-" + i, null));
        }
        ProducerRecord<String, String> delayed = new ProducerRecord<>("later.jobs", "job-" + day, VALUE);
        delayed.headers().add("barnabas.deliver.after", Utils.utf8("2s"));
        producer.send(delayed).get();
    }

    private void transact(int round) throws Exception {
        try (var once = new KafkaProducer<String, String>(client(Map.of("transactional.id", "id-" + round)))) {
            once.initTransactions();
            once.beginTransaction();
            once.send(new ProducerRecord<>("state", "total", VALUE)).get();
            once.send(new ProducerRecord<>("tiered", "total", VALUE)).get();
            if (round % 3 == 0) {
                once.abortTransaction();
            } else {
                once.commitTransaction();
            }
        }
    }

    private void writeOnce(String topic) throws Exception {
        try (var once = new KafkaProducer<String, String>(client(Map.of()))) {
            once.send(new ProducerRecord<>(topic, VALUE)).get();
        }
    }

    /** Reads from the bucket, and leaves the group to expire. */
    private void consume(int round) {
        try (var consumer = new KafkaConsumer<String, String>(client(Map.of(
                "group.id",
                "group-" + round,
                "group.protocol",
                round % 2 == 0 ? "classic" : "consumer",
                "auto.offset.reset",
                "earliest")))) {
            consumer.subscribe(List.of("tiered"));
            next(consumer::poll);
            consumer.commitSync();
        }
    }

    /** A queue's progress and settings never expire, so its owner deletes them. */
    private void takeJobs(int round) throws Exception {
        String group = "queue-" + round;
        Map<String, String> settings =
                Map.of("share.auto.offset.reset", "earliest", "errors.deadletterqueue.topic.name", "dlq.jobs");
        configure(ConfigResource.Type.GROUP, group, settings, AlterConfigOp.OpType.SET);
        try (var consumer = new KafkaShareConsumer<String, String>(
                client(Map.of("group.id", group, "share.acknowledgement.mode", "explicit")))) {
            consumer.subscribe(List.of("jobs"));
            next(consumer::poll)
                    .forEach(job -> consumer.acknowledge(
                            job, job.offset() % 2 == 0 ? AcknowledgeType.ACCEPT : AcknowledgeType.REJECT));
            consumer.commitSync();
        }
        for (GroupListing old : admin.listGroups(
                        ListGroupsOptions.forShareGroups().inGroupStates(Set.of(GroupState.EMPTY)))
                .all()
                .get()) {
            if (!old.groupId().equals(group)) {
                configure(ConfigResource.Type.GROUP, old.groupId(), settings, AlterConfigOp.OpType.DELETE);
                admin.deleteShareGroups(List.of(old.groupId())).all().get();
            }
        }
    }

    private void useTopic(int round) throws Exception {
        String topic = "short-" + round;
        create(topic, Map.of("remote.storage.enable", Boolean.toString(round % 2 == 0)));
        try {
            writeOnce(topic);
        } finally {
            // The day for which a deleted topic is kept cannot be scaled.
            BenchTopic.erase(new ClusterClient(cluster.bootstrap()), admin, topic);
        }
    }

    private void writeTyped(int round) throws Exception {
        node(round).post("/schema-registry/subjects/typed-value/versions", """
                {"schema": "\\"long\\""}""");
        node(round).post("/api/v1/records", """
                {"topic": "typed", "value": "%s", "encodeValue": {"subject": "typed-value"}}""".formatted(round));
    }

    private void search(int round) throws Exception {
        String topic = round % 2 == 0 ? "events" : "tiered";
        assertThat(node(round).get("/api/v1/find?key=key-7&topic=" + topic)).contains(VALUE);
    }

    /** Puts a follower first among the replicas. The cluster then moves the leadership to it. */
    private void changeLeaders(int round) throws Exception {
        List<Integer> replicas = List.of(round % 3 + 1, (round + 1) % 3 + 1, (round + 2) % 3 + 1);
        Map<TopicPartition, Optional<NewPartitionReassignment>> orders = new HashMap<>();
        for (String topic : List.of("events", "tiered", "state", "jobs", "later.jobs")) {
            orders.put(new TopicPartition(topic, 0), Optional.of(new NewPartitionReassignment(replicas)));
        }
        admin.alterPartitionReassignments(orders).all().get();
    }

    private ConsumerRecord<String, String> oldest(String topic) {
        try (var consumer = new KafkaConsumer<String, String>(client(Map.of("auto.offset.reset", "earliest")))) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            return next(consumer::poll).iterator().next();
        }
    }

    private static ConsumerRecords<String, String> next(Function<Duration, ConsumerRecords<String, String>> poll) {
        long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        while (System.nanoTime() - deadlineNs < 0) {
            ConsumerRecords<String, String> records = poll.apply(Duration.ofMillis(200));
            if (!records.isEmpty()) {
                return records;
            }
        }
        throw new AssertionError("no record has arrived within " + TIMEOUT);
    }

    private static long offset(Admin admin, String topic, OffsetSpec spec) throws Exception {
        long sum = 0;
        for (int partition = 0; partition < PARTITIONS; partition++) {
            TopicPartition id = new TopicPartition(topic, partition);
            sum += admin.listOffsets(Map.of(id, spec)).partitionResult(id).get().offset();
        }
        return sum;
    }

    private void create(String topic, Map<String, String> settings) throws Exception {
        Map<String, String> all = new HashMap<>(settings);
        all.put("retention.ms", "30000");
        admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 3).configs(all)))
                .all()
                .get();
    }

    private void configure(
            ConfigResource.Type type, String name, Map<String, String> settings, AlterConfigOp.OpType operation)
            throws Exception {
        List<AlterConfigOp> changes = new ArrayList<>();
        settings.forEach((key, value) -> changes.add(new AlterConfigOp(new ConfigEntry(key, value), operation)));
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, name), changes))
                .all()
                .get();
    }

    private MeasuredNode node(int round) {
        return nodes.get(round % nodes.size());
    }

    private Map<String, Object> client(Map<String, String> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", cluster.bootstrap());
        for (String part : List.of("key", "value")) {
            all.put(part + ".serializer", StringSerializer.class);
            all.put(part + ".deserializer", StringDeserializer.class);
        }
        return all;
    }

    @Override
    public void close() {
        threads.close();
        producer.close(TIMEOUT);
        admin.close(TIMEOUT);
        standbyAdmin.close(TIMEOUT);
    }
}
