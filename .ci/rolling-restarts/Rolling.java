import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Measures the effects on applications while nodes restart: stock clients at their defaults write, commit transactions and read in groups until
 * the standard input ends. The topic of pairs has two replicas, the others three. Prints the longest wait of each client then, and
 * exits with 1 if an error reached any of them or a record is missing.
 *
 * <p>Argument: bootstrap servers.
 */
public class Rolling {

    private static final int PARTITIONS = 6;
    private static final Duration POLL = Duration.ofMillis(200);

    private final Map<String, AtomicLong> longestMs = new ConcurrentSkipListMap<>();
    private final Map<String, String> errors = new ConcurrentSkipListMap<>();
    private final Set<String> written = ConcurrentHashMap.newKeySet();
    private final String servers;
    private volatile boolean ends;

    private interface Step {
        void run(int number) throws Exception;
    }

    private Rolling(String servers) {
        this.servers = servers;
    }

    public static void main(String[] arguments) throws Exception {
        System.exit(new Rolling(arguments[0]).run() ? 0 : 1);
    }

    private boolean run() throws Exception {
        try (Admin admin = Admin.create(config())) {
            admin.createTopics(List.of(
                            new NewTopic("plain", PARTITIONS, (short) 3),
                            // With the default, its writes would wait for each restart.
                            new NewTopic("pairs", PARTITIONS, (short) 2).configs(Map.of("min.insync.replicas", "1")),
                            new NewTopic("transactions", PARTITIONS, (short) 3)))
                    .all()
                    .get();
        }
        List<Thread> writers = List.of(
                new Thread(() -> write("plain")), new Thread(() -> write("pairs")), new Thread(this::commit));
        Map<String, Set<String>> read = new TreeMap<>();
        Map<String, Thread> readers = new HashMap<>();
        for (String protocol : List.of("classic", "consumer")) {
            for (String topic : List.of("plain", "pairs", "transactions")) {
                String name = protocol + " group of " + topic;
                Set<String> seen = ConcurrentHashMap.newKeySet();
                read.put(topic + " " + name, seen);
                readers.put(name, new Thread(() -> read(topic, protocol, name, seen)));
            }
        }
        writers.forEach(Thread::start);
        readers.values().forEach(Thread::start);
        while (System.in.read() >= 0) {
            // Until it is told to end.
        }
        ends = true;
        for (Thread writer : writers) {
            writer.join();
        }
        for (Thread reader : readers.values()) {
            reader.join();
        }
        read.forEach((name, seen) -> {
            String topic = name.substring(0, name.indexOf(' '));
            long missing = written.stream()
                    .filter(value -> value.startsWith(topic) && !seen.contains(value))
                    .count();
            if (missing > 0) {
                errors.put(name, missing + " records were not read");
            }
        });
        System.out.println(written.size() + " records written, and read by each group");
        longestMs.forEach((what, ms) -> System.out.println("longest wait of " + what + ": " + ms + " ms"));
        errors.forEach((what, error) -> System.out.println("ERROR of " + what + ": " + error));
        return errors.isEmpty();
    }

    private void write(String topic) {
        try (Producer<String, String> producer = producer(Map.of())) {
            repeat("a record of " + topic, number -> {
                String value = topic + " " + number;
                producer.send(new ProducerRecord<>(topic, "k" + number, value)).get();
                written.add(value);
            });
        }
    }

    private void commit() {
        try (Producer<String, String> producer = producer(Map.of("transactional.id", "payments"))) {
            producer.initTransactions();
            repeat("a transaction", number -> {
                producer.beginTransaction();
                for (int i = 0; i < PARTITIONS; i++) {
                    producer.send(new ProducerRecord<>("transactions", i, "k", "transactions " + number + " " + i));
                }
                producer.commitTransaction();
                for (int i = 0; i < PARTITIONS; i++) {
                    written.add("transactions " + number + " " + i);
                }
            });
        }
    }

    private void repeat(String what, Step step) {
        AtomicLong longest = longestMs.computeIfAbsent(what, name -> new AtomicLong());
        try {
            for (int number = 0; !ends; number++) {
                long begun = System.nanoTime();
                step.run(number);
                longest.accumulateAndGet((System.nanoTime() - begun) / 1_000_000, Math::max);
                Thread.sleep(20);
            }
        } catch (Exception e) {
            errors.put(what, String.valueOf(e));
        }
    }

    /** Reads until it has all that was written; the longest wait is that between two polls that bring something. */
    private void read(String topic, String protocol, String name, Set<String> seen) {
        Map<String, Object> config = config();
        config.put("group.id", protocol + "-" + topic);
        config.put("group.protocol", protocol);
        config.put("auto.offset.reset", "earliest");
        config.put("isolation.level", "read_committed");
        AtomicLong longest = longestMs.computeIfAbsent("a " + name, key -> new AtomicLong());
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            Collection<String> topics = Collections.singleton(topic);
            consumer.subscribe(topics);
            long broughtNs = 0;
            long endedNs = 0;
            while (endedNs == 0 || System.nanoTime() - endedNs < 10_000_000_000L) {
                if (ends && endedNs == 0) {
                    endedNs = System.nanoTime();
                }
                boolean any = false;
                for (ConsumerRecord<String, String> record : consumer.poll(POLL)) {
                    any = true;
                    seen.add(record.value());
                }
                if (any && endedNs == 0) {
                    long now = System.nanoTime();
                    if (broughtNs != 0) {
                        longest.accumulateAndGet((now - broughtNs) / 1_000_000, Math::max);
                    }
                    broughtNs = now;
                }
            }
        } catch (RuntimeException e) {
            errors.put(name, String.valueOf(e));
        }
    }

    private Producer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> config = config();
        config.putAll(more);
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    private Map<String, Object> config() {
        Map<String, Object> config = new HashMap<>();
        config.put("bootstrap.servers", servers);
        return config;
    }
}
