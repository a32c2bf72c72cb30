import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;

/**
 * The applications of a long run: Kafka's Java clients with their default timeouts, which work until the standard input ends. Exits
 * with 1 if one of them has failed, or if a reader does not end with what was acknowledged.
 *
 * <p>Arguments: the client settings, and a directory for the state of Kafka Streams.
 */
public class Applications {

    private static final Duration POLL = Duration.ofMillis(500);
    private static final int CUSTOMERS = 500;

    private final Map<String, Object> login = new HashMap<>();
    private final Set<String> errors = new ConcurrentSkipListSet<>();
    private final Map<String, String> places = new ConcurrentHashMap<>();
    private final List<Thread> writers = new ArrayList<>();
    private final List<Thread> readers = new ArrayList<>();
    private final List<Expectation> expectations = new ArrayList<>();
    private volatile boolean writing = true;
    private volatile boolean reading = true;

    private record Expectation(String name, Map<String, String> written, Map<String, String> read) {
        boolean holds() {
            return !written.isEmpty() && written.equals(read);
        }
    }

    private interface Job {
        void run() throws Exception;
    }

    private interface Step {
        void run(KafkaProducer<String, String> producer, int number) throws Exception;
    }

    public static void main(String[] arguments) throws Exception {
        System.exit(new Applications().run(Path.of(arguments[0]), arguments[1]) ? 0 : 1);
    }

    private boolean run(Path settings, String stateDirectory) throws IOException, InterruptedException {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(settings)) {
            properties.load(reader);
        }
        properties.forEach((key, value) -> login.put((String) key, value));
        KafkaStreams streams = orders(stateDirectory);
        payments();
        accounts();
        jobs();
        reminders();

        System.in.readAllBytes();
        writing = false;
        for (Thread writer : writers) {
            writer.join();
        }
        await(() -> expectations.stream().allMatch(Expectation::holds));
        reading = false;
        for (Thread reader : readers) {
            reader.join();
        }
        streams.close();
        for (Expectation each : expectations) {
            System.out.printf("%s: %d written, %d read%n", each.name(), each.written().size(), each.read().size());
            if (!each.holds()) {
                errors.add(each.name() + ": the reader does not have what was written");
            }
        }
        errors.forEach(error -> System.out.println("ERROR " + error));
        return errors.isEmpty();
    }

    /** A tiered topic with a table, read by groups of both protocols, and counted exactly once by Kafka Streams. */
    private KafkaStreams orders(String stateDirectory) {
        Map<String, String> orders = new ConcurrentHashMap<>();
        Map<String, String> counts = new ConcurrentHashMap<>();
        write("orders", 20, Map.of(), (producer, number) -> {
            String customer = "customer-" + number % CUSTOMERS;
            String order = "{\"id\":%d,\"customer\":\"%s\",\"note\":\"%s\"}".formatted(number, customer, "x".repeat(400));
            send(producer, new ProducerRecord<>("orders", customer, order), () -> {
                orders.put(idOf(order), customer);
                counts.merge(customer, "1", (count, _) -> String.valueOf(Integer.parseInt(count) + 1));
            });
        });
        for (String protocol : List.of("classic", "consumer")) {
            Map<String, String> read = expect("orders of the " + protocol + " group", orders);
            read("orders", protocol, record -> {
                requireOneCopy(idOf(record.value()), record);
                read.put(idOf(record.value()), record.key());
            });
        }
        Map<String, String> counted = expect("counts of Kafka Streams", counts);
        read("counts", "consumer", record -> counted.put(record.key(), record.value()));

        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .count()
                .toStream()
                .mapValues(String::valueOf)
                .to("counts", Produced.with(Serdes.String(), Serdes.String()));
        Properties config = new Properties();
        config.putAll(config(Map.of(
                "application.id", "app-counter",
                "group.protocol", "streams",
                "processing.guarantee", "exactly_once_v2",
                "commit.interval.ms", 1000,
                "state.dir", stateDirectory)));
        KafkaStreams streams = new KafkaStreams(builder.build(), config);
        streams.start();
        return streams;
    }

    private static String idOf(String order) {
        return order.substring(0, order.indexOf(','));
    }

    /** Transactions, of which every tenth is aborted. */
    private void payments() {
        Map<String, String> committed = new ConcurrentHashMap<>();
        write("payments", 500, Map.of("transactional.id", "app-payments"), (producer, number) -> {
            if (number == 0) {
                producer.initTransactions();
            }
            producer.beginTransaction();
            List<String> keys = List.of("debit-" + number, "credit-" + number);
            keys.forEach(key -> producer.send(new ProducerRecord<>("payments", key, "1")));
            if (number % 10 == 9) {
                producer.flush();
                producer.abortTransaction();
            } else {
                producer.commitTransaction();
                keys.forEach(key -> committed.put(key, "1"));
            }
        });
        Map<String, String> read = expect("payments", committed);
        read("payments", "consumer", record -> {
            requireOneCopy(record.key(), record);
            read.put(record.key(), record.value());
        });
    }

    /** A compacted topic with tombstones. It is read from its beginning when the writer has ended. */
    private void accounts() {
        Map<String, String> latest = new ConcurrentHashMap<>();
        write("accounts", 50, Map.of(), (producer, number) -> {
            String key = "account-" + number % CUSTOMERS;
            String value = number % 7 == 0 ? null : String.valueOf(number);
            send(producer, new ProducerRecord<>("accounts", key, value), () -> latest.compute(key, (_, _) -> value));
        });
        Map<String, String> read = expect("accounts", latest);
        Thread writer = writers.getLast();
        start(readers, "the reader of accounts", () -> {
            writer.join();
            consume("accounts", "classic", record -> read.compute(record.key(), (_, _) -> record.value()));
        });
    }

    /** An ordered queue with two workers, which release one job in a hundred once, and reject one in a thousand. */
    private void jobs() {
        Map<String, String> jobs = new ConcurrentHashMap<>();
        write("jobs", 100, Map.of(), (producer, number) -> {
            ProducerRecord<String, String> job = new ProducerRecord<>("jobs", "key-" + number % 50, String.valueOf(number));
            send(producer, job, () -> jobs.put(job.value(), job.key()));
        });
        // A rejected job is accepted when the operator has redriven it.
        Map<String, String> accepted = expect("jobs", jobs);
        Set<Integer> finished = ConcurrentHashMap.newKeySet();
        Map<String, Object> config = config(Map.of(
                "group.id", "app-workers",
                "share.acknowledgement.mode", "explicit",
                "share.acquire.mode", "record_limit",
                "max.poll.records", 10));
        Job worker = () -> {
            try (KafkaShareConsumer<String, String> consumer =
                    new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of("jobs"));
                while (reading) {
                    for (ConsumerRecord<String, String> job : consumer.poll(POLL)) {
                        AcknowledgeType outcome = work(job, finished);
                        if (outcome == AcknowledgeType.ACCEPT) {
                            accepted.put(job.value(), job.key());
                        }
                        consumer.acknowledge(job, outcome);
                    }
                }
            }
        };
        start(readers, "worker 1", worker);
        start(readers, "worker 2", worker);
    }

    private AcknowledgeType work(ConsumerRecord<String, String> job, Set<Integer> finished) {
        int number = Integer.parseInt(job.value());
        if (number >= 50 && !finished.contains(number - 50)) {
            errors.add("job " + number + " has overtaken the previous one of its key");
        }
        if (number % 100 == 1 && job.deliveryCount().orElseThrow() == 1) {
            return AcknowledgeType.RELEASE;
        }
        boolean isNew = finished.add(number);
        return isNew && number % 1000 == 2 ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT;
    }

    /** Records that are delivered a minute after they were sent. */
    private void reminders() {
        Map<String, String> scheduled = new ConcurrentHashMap<>();
        write("reminders", 500, Map.of(), (producer, number) -> {
            ProducerRecord<String, String> reminder = new ProducerRecord<>(
                    "later.reminders", "reminder-" + number, String.valueOf(System.currentTimeMillis() + 60_000));
            reminder.headers().add("barnabas.deliver.at", reminder.value().getBytes(StandardCharsets.UTF_8));
            send(producer, reminder, () -> scheduled.put(reminder.key(), reminder.value()));
        });
        Map<String, String> read = expect("reminders", scheduled);
        read("reminders", "consumer", record -> {
            if (System.currentTimeMillis() < Long.parseLong(record.value())) {
                errors.add(record.key() + " was delivered early");
            }
            requireOneCopy(record.key(), record);
            read.put(record.key(), record.value());
        });
    }

    /** A group may read a record again, but only at the same place. */
    private void requireOneCopy(String id, ConsumerRecord<String, String> record) {
        String place = record.topic() + ":" + record.partition() + " at offset " + record.offset();
        if (!place.equals(places.computeIfAbsent(id, _ -> place))) {
            errors.add(id + " has a second copy in " + place);
        }
    }

    /** Returns the map that a reader fills, and that must equal the written one in the end. */
    private Map<String, String> expect(String name, Map<String, String> written) {
        expectations.add(new Expectation(name, written, new ConcurrentHashMap<>()));
        return expectations.getLast().read();
    }

    private void write(String name, int pauseMs, Map<String, Object> settings, Step step) {
        start(writers, "the writer of " + name, () -> {
            try (KafkaProducer<String, String> producer =
                    new KafkaProducer<>(config(settings), new StringSerializer(), new StringSerializer())) {
                for (int number = 0; writing; number++) {
                    step.run(producer, number);
                    Thread.sleep(pauseMs);
                }
            }
        });
    }

    private void send(KafkaProducer<String, String> producer, ProducerRecord<String, String> record, Runnable acknowledged) {
        producer.send(record, (_, failure) -> {
            if (failure == null) {
                acknowledged.run();
            } else {
                errors.add("a record of " + record.topic() + " has failed with " + failure.getClass().getName());
            }
        });
    }

    private void read(String topic, String protocol, Consumer<ConsumerRecord<String, String>> each) {
        start(readers, "the " + protocol + " reader of " + topic, () -> consume(topic, protocol, each));
    }

    private void consume(String topic, String protocol, Consumer<ConsumerRecord<String, String>> each) {
        Map<String, Object> config = config(Map.of(
                "group.id", "app-" + topic + "-" + protocol,
                "group.protocol", protocol,
                "auto.offset.reset", "earliest",
                "isolation.level", "read_committed"));
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            while (reading) {
                consumer.poll(POLL).forEach(each);
            }
        }
    }

    private void start(List<Thread> threads, String name, Job job) {
        threads.add(Thread.ofPlatform().name(name).start(() -> {
            try {
                job.run();
            } catch (Exception e) {
                System.out.println(name + " has failed with " + e);
                errors.add(name + " has failed with " + e);
            }
        }));
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + Duration.ofMinutes(3).toNanos();
        while (!condition.getAsBoolean() && System.nanoTime() < deadline) {
            Thread.sleep(1000);
        }
    }

    private Map<String, Object> config(Map<String, Object> settings) {
        Map<String, Object> config = new HashMap<>(login);
        config.putAll(settings);
        return config;
    }
}
