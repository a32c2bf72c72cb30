import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The clients of a rolling update: a producer with acks=all, a consumer in a group, and an observer of the partitions, all at Kafka's
 * defaults. It prints the longest silence of a partition, and exits with 1 if a partition was offline (no majority in sync, or no leader
 * or no acknowledgement for a minute), or if a record was refused, lost or read twice.
 *
 * <p>Arguments: the client's settings, and a file whose appearance ends the run.
 */
public class Load {

    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 6;
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Properties settings = new Properties();
    private final Map<String, String> errors = new ConcurrentHashMap<>();
    private final AtomicLongArray acknowledgedNs = new AtomicLongArray(PARTITIONS);
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong longestMs = new AtomicLong();
    private final long[] read = new long[PARTITIONS];
    private volatile long rounds = Long.MAX_VALUE;
    private volatile long endedNs;
    /** Whether the clients have warmed up; what happens before says nothing of the update. */
    private volatile boolean flows;

    private interface Client {
        void run() throws Exception;
    }

    public static void main(String[] arguments) throws Exception {
        System.exit(new Load().run(Path.of(arguments[0]), Path.of(arguments[1])) ? 0 : 1);
    }

    private boolean run(Path file, Path end) throws Exception {
        try (Reader reader = Files.newBufferedReader(file)) {
            settings.load(reader);
        }
        try (Admin admin = Admin.create(settings)) {
            admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 3))).all().get();
            List<Thread> clients = List.of(
                    start("the producer", () -> write(end)), start("the consumer", this::read), start("the observer", () -> observe(admin)));
            for (Thread client : clients) {
                client.join();
            }
        }
        System.out.println(acknowledged + " records were acknowledged; the producer's longest silence in a partition: " + longestMs + " ms");
        errors.forEach((what, error) -> System.out.println("ERROR of " + what + ": " + error));
        return errors.isEmpty();
    }

    private Thread start(String name, Client client) {
        return Thread.ofPlatform().start(() -> {
            try {
                client.run();
            } catch (Exception e) {
                fail(name, e);
            }
        });
    }

    private void fail(String what, Object error) {
        errors.putIfAbsent(what, LocalTime.now() + " " + error);
    }

    /** Writes the number of each round into each partition. */
    private void write(Path end) throws InterruptedException {
        long round = 0;
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (; !Files.exists(end); round++) {
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    producer.send(new ProducerRecord<>(TOPIC, partition, null, Long.toString(round)), (stored, error) -> {
                        if (error == null) {
                            acknowledge(stored.partition());
                        } else {
                            fail("a record", error);
                        }
                    });
                }
                Thread.sleep(PAUSE);
            }
        } finally {
            endedNs = System.nanoTime();
            rounds = round;
        }
    }

    private void acknowledge(int partition) {
        long now = System.nanoTime();
        long before = acknowledgedNs.getAndSet(partition, now);
        long silenceMs = flows ? (now - before) / 1_000_000 : 0;
        if (silenceMs > longestMs.getAndAccumulate(silenceMs, Math::max) && silenceMs > 500) {
            System.out.println(LocalTime.now() + " partition " + partition + " was silent for " + silenceMs + " ms");
        }
        if (silenceMs >= TIMEOUT.toMillis()) {
            fail("partition " + partition, "offline: silent for " + silenceMs + " ms");
        }
        acknowledged.incrementAndGet();
    }

    /** Expects each round once and in order. */
    private void read() {
        Properties own = new Properties();
        own.putAll(settings);
        own.putAll(Map.of("group.id", "billing", "auto.offset.reset", "earliest"));
        try (var consumer = new KafkaConsumer<>(own, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(TOPIC));
            for (long total = 0; total / PARTITIONS < rounds; ) {
                if (rounds < Long.MAX_VALUE && System.nanoTime() - endedNs > TIMEOUT.toNanos()) {
                    throw new IllegalStateException("read " + total + " of " + rounds * PARTITIONS + " records");
                }
                for (ConsumerRecord<String, String> record : consumer.poll(PAUSE)) {
                    long expected = read[record.partition()]++;
                    if (Long.parseLong(record.value()) != expected) {
                        throw new IllegalStateException("expected " + expected + ", and read " + record);
                    }
                    total++;
                    if (!flows && Arrays.stream(read).allMatch(count -> count >= 100)) {
                        flows = true;
                        System.out.println("records flow");
                    }
                }
            }
        }
    }

    private void observe(Admin admin) throws Exception {
        Map<Integer, Long> leaderlessSinceNs = new HashMap<>();
        for (; rounds == Long.MAX_VALUE; Thread.sleep(PAUSE.multipliedBy(4))) {
            if (!flows) {
                continue;
            }
            for (TopicPartitionInfo partition : admin.describeTopics(List.of(TOPIC)).allTopicNames().get().get(TOPIC).partitions()) {
                long now = System.nanoTime();
                long leaderlessMs = 0;
                if (partition.leader() == null || partition.leader().isEmpty()) {
                    leaderlessMs = (now - leaderlessSinceNs.computeIfAbsent(partition.partition(), first -> now)) / 1_000_000;
                    System.out.println(LocalTime.now() + " partition " + partition.partition() + " has no leader");
                } else {
                    leaderlessSinceNs.remove(partition.partition());
                }
                if (leaderlessMs > TIMEOUT.toMillis() || partition.isr().size() < 2) {
                    fail("partition " + partition.partition(), "offline: " + partition);
                }
            }
        }
    }
}
