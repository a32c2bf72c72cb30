import io.barnabas.cli.bench.load.BenchNodes;
import io.barnabas.cli.bench.load.BenchSender;
import io.barnabas.cli.bench.load.BenchTopic;
import io.barnabas.cli.bench.load.Payload;
import io.barnabas.cli.bench.load.RunningLoad;
import io.barnabas.cli.bench.load.TransactionSender;
import io.barnabas.cli.bench.rules.Schedule;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.Pause;
import io.barnabas.cli.shared.ProgressWait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigDef;

/**
 * Measures the effects on applications while nodes restart: stock clients at their defaults write, commit transactions and read in
 * groups until the standard input ends. Prints the longest wait of each client then, and fails if an error has reached any of them
 * or a record is missing.
 *
 * <p>Arguments: the bootstrap servers, and a file to create when all clients work.
 */
public final class Rolling {

    private static final int PARTITIONS = 6;
    private static final int RECORDS_PER_SECOND = 50;
    private static final Duration BETWEEN_TRANSACTIONS = Duration.ofMillis(20);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration DEFAULT_MAX_BLOCK = Duration.ofMinutes(1);
    private static final ProgressWait LAST_RECORDS = new ProgressWait(Duration.ofSeconds(10), _ -> {});

    private final ClusterClient cluster;
    private final Map<String, RunningLoad> writers = new TreeMap<>();
    private final Map<String, Reader> readers = new TreeMap<>();

    /** A topic whose records are numbered from 0. */
    private record Topic(String label, BenchTopic stored, AtomicLong sent) {

        byte[] nextValue() {
            return Payload.stamped(Payload.STAMP, sent.getAndIncrement(), 0);
        }
    }

    /** A group of one consumer, with the numbers of the records that it has read. */
    private record Reader(Topic topic, Set<Long> numbers, RunningLoad load) {}

    private Rolling(ClusterClient cluster) {
        this.cluster = cluster;
    }

    public static void main(String[] arguments) throws IOException {
        Rolling rolling = new Rolling(new ClusterClient(arguments[0]));
        rolling.start();
        Files.createFile(Path.of(arguments[1]));
        System.in.readAllBytes();
        rolling.finish();
    }

    private void start() {
        Topic plain = topic("plain", 3, Map.of());
        // With the default, its writes would wait for each restart.
        Topic pairs = topic("pairs", 2, Map.of("min.insync.replicas", "1"));
        Topic transactions = topic("transactions", 3, Map.of());
        writers.put("a record of plain", client(tally -> write(plain, tally)));
        writers.put("a record of pairs", client(tally -> write(pairs, tally)));
        writers.put("a transaction", client(tally -> commit(transactions, tally)));
        for (String protocol : List.of("classic", "consumer")) {
            for (Topic topic : List.of(plain, pairs, transactions)) {
                Set<Long> numbers = ConcurrentHashMap.newKeySet();
                RunningLoad load = client(tally -> read(topic, protocol, numbers, tally));
                readers.put("a " + protocol + " group of " + topic.label(), new Reader(topic, numbers, load));
            }
        }
        readers.values().forEach(reader -> reader.load().warmUp(WarmUp.NONE));
        // The waits of the start do not count.
        writers.values().forEach(RunningLoad::drain);
        readers.values().forEach(reader -> reader.load().drain());
    }

    /** Closing a load throws the error of its client. So each record that was sent has been acknowledged or committed. */
    private void finish() {
        writers.values().forEach(RunningLoad::close);
        writers.forEach(Rolling::printLongestWait);
        readers.forEach((name, reader) -> {
            long sent = reader.topic().sent().get();
            try (RunningLoad load = reader.load()) {
                LAST_RECORDS.require(name + " to read all " + sent + " records", () -> reader.numbers().size() == sent);
                printLongestWait(name + ", which has read all " + sent + " records", load);
            }
        });
    }

    private static void printLongestWait(String name, RunningLoad load) {
        System.out.printf(Locale.ROOT, "longest wait of %s: %.0f ms%n", name, load.drain().millis(100));
    }

    private Topic topic(String label, int replicas, Map<String, String> config) {
        return new Topic(label, new BenchTopic(cluster, PARTITIONS, (short) replicas, config), new AtomicLong());
    }

    private static RunningLoad client(RunningLoad.Worker worker) {
        return new RunningLoad(new BenchNodes(List.of()), List.of(worker));
    }

    /** A wait lasts from when a record is due until its acknowledgement. */
    private void write(Topic topic, RunningLoad.Tally tally) {
        try (BenchSender sender = new BenchSender(cluster, stockDefaults(ProducerConfig.configDef()))) {
            sender.send(
                    new Schedule(System.nanoTime(), RECORDS_PER_SECOND),
                    _ -> tally.isRunning(),
                    (number, _) -> new ProducerRecord<>(topic.stored().name(), Payload.key(true, number), topic.nextValue()),
                    tally);
        }
    }

    /** A wait is a whole transaction, whereas the sender times only its commit. */
    private void commit(Topic topic, RunningLoad.Tally tally) {
        Map<String, Object> config = stockDefaults(ProducerConfig.configDef());
        AtomicLong begun = new AtomicLong(System.nanoTime());
        try (var sender = new TransactionSender(cluster, topic.stored(), _ -> topic.nextValue(), DEFAULT_MAX_BLOCK, config)) {
            sender.send(
                    () -> {
                        tally.add(1, System.nanoTime() - begun.get());
                        Pause.of(BETWEEN_TRANSACTIONS);
                        begun.set(System.nanoTime());
                        return tally.isRunning();
                    },
                    tally.uncounted());
        }
    }

    /** A wait is the time between two polls that return records. */
    private void read(Topic topic, String protocol, Set<Long> numbers, RunningLoad.Tally tally) {
        Map<String, Object> config = stockDefaults(ConsumerConfig.configDef());
        config.put("group.id", protocol + "-" + topic.label());
        config.put("group.protocol", protocol);
        config.put("auto.offset.reset", "earliest");
        config.put("isolation.level", "read_committed");
        try (Consumer<byte[], byte[]> consumer = cluster.consumer(config)) {
            consumer.subscribe(List.of(topic.stored().name()));
            long previous = System.nanoTime();
            while (tally.isRunning()) {
                ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
                if (!records.isEmpty()) {
                    long now = System.nanoTime();
                    tally.add(records.count(), now - previous);
                    previous = now;
                    records.forEach(record -> numbers.add(Payload.number(record.value())));
                }
            }
        }
    }

    /** Returns Kafka's defaults for the settings that {@link ClusterClient} changes. Its shorter backoffs would shorten the waits. */
    private static Map<String, Object> stockDefaults(ConfigDef client) {
        Map<String, Object> defaults = new HashMap<>(client.defaultValues());
        defaults.keySet().retainAll(Set.of(
                "reconnect.backoff.ms",
                "reconnect.backoff.max.ms",
                "retry.backoff.ms",
                "retry.backoff.max.ms",
                "socket.connection.setup.timeout.ms",
                "default.api.timeout.ms",
                "enable.auto.commit"));
        return defaults;
    }
}
