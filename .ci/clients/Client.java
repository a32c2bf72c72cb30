import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.AdminClient;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The work of an application with kafka-clients, in calls that every release since 2.1 has. Prints a line for each step; see run.
 *
 * <p>Arguments: bootstrap servers, a name for topics and groups, after how many milliseconds the nodes forget a producer.
 */
public class Client {

    private static final int PARTITIONS = 50;
    private static final int RECORDS = 20_000;
    private static final long TIMEOUT_NS = 90_000_000_000L;

    private final String servers;
    private final String name;
    private final long forgottenAfterMs;
    private final AdminClient admin;

    private interface Step {
        void run() throws Exception;
    }

    private Client(String[] arguments) {
        servers = arguments[0];
        name = arguments[1];
        forgottenAfterMs = Long.parseLong(arguments[2]);
        admin = AdminClient.create(config());
    }

    public static void main(String[] arguments) {
        Client client = new Client(arguments);
        boolean isWell = client.step("records", client::records)
                & client.step("transactions", client::transactions)
                & client.step("anew", client::topicMadeAnew)
                & client.step("pause", client::pause);
        // Whatever a client of a failed step still tries must not hold up the others.
        Runtime.getRuntime().halt(isWell ? 0 : 1);
    }

    private boolean step(String what, Step step) {
        long begun = System.nanoTime();
        try {
            step.run();
            System.out.println("STEP " + what + " works " + (System.nanoTime() - begun) / 1_000_000 + " ms");
            return true;
        } catch (Throwable e) {
            e.printStackTrace();
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            System.out.println("STEP " + what + " fails " + cause.toString().replace('\n', ' '));
            return false;
        }
    }

    private void records() throws Exception {
        String topic = create("records", 4);
        Set<String> sent = new HashSet<>();
        List<Future<?>> answers = new ArrayList<>();
        try (Producer<String, String> producer = producer("compression.type", "lz4", "enable.idempotence", true)) {
            for (int i = 0; i < 5_000; i++) {
                sent.add("v" + i);
                answers.add(producer.send(new ProducerRecord<>(topic, "k" + i, "v" + i)));
            }
        }
        for (Future<?> answer : answers) {
            answer.get();
        }
        try (KafkaConsumer<String, String> consumer = consumer("group.id", topic, "auto.offset.reset", "earliest")) {
            consumer.subscribe(Collections.singleton(topic));
            long deadline = System.nanoTime() + TIMEOUT_NS;
            while (!sent.isEmpty()) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(200))) {
                    check(sent.remove(record.value()), "nobody sent, or read twice: " + record.value());
                }
                check(System.nanoTime() < deadline, sent.size() + " records were not read");
            }
            consumer.commitSync();
        }
        long committed = admin.listConsumerGroupOffsets(topic).partitionsToOffsetAndMetadata().get().values().stream()
                .mapToLong(OffsetAndMetadata::offset)
                .sum();
        check(committed == 5_000, "committed offsets add up to " + committed);
    }

    private void transactions() throws Exception {
        String topic = create("transactions", PARTITIONS);
        String group = topic + "-group";
        try (Producer<String, String> producer = producer("transactional.id", topic)) {
            producer.initTransactions();
            for (int round = 0; round < 4; round++) {
                producer.beginTransaction();
                for (int i = 0; i < RECORDS; i++) {
                    producer.send(new ProducerRecord<>(topic, i % PARTITIONS, "k", round + ":" + i));
                }
                // Without this an abort may leave out all that was not sent.
                producer.flush();
                if (round == 1) {
                    producer.abortTransaction();
                } else {
                    sendOffsets(producer, new TopicPartition(topic, 0), round, group);
                    producer.commitTransaction();
                }
            }
        }
        List<String> read = read(topic, PARTITIONS, 3 * RECORDS);
        check(read.size() == 3 * RECORDS && new HashSet<>(read).size() == read.size(), "read " + read.size());
        check(read.stream().noneMatch(value -> value.startsWith("1:")), "aborted records were read");
        long offset = admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(new TopicPartition(topic, 0))
                .offset();
        check(offset == 3, "the last transaction committed offset 3, and the group has " + offset);
    }

    /** By the group's name until 2.4, by its metadata since 4.0. */
    private void sendOffsets(Producer<String, String> producer, TopicPartition partition, long offset, String group)
            throws Exception {
        Map<TopicPartition, OffsetAndMetadata> offsets =
                Collections.singletonMap(partition, new OffsetAndMetadata(offset));
        Class<?> metadata;
        Object named;
        try {
            metadata = Class.forName("org.apache.kafka.clients.consumer.ConsumerGroupMetadata");
            named = metadata.getConstructor(String.class).newInstance(group);
        } catch (ClassNotFoundException | NoSuchMethodException e) {
            Producer.class
                    .getMethod("sendOffsetsToTransaction", Map.class, String.class)
                    .invoke(producer, offsets, group);
            return;
        }
        Producer.class
                .getMethod("sendOffsetsToTransaction", Map.class, metadata)
                .invoke(producer, offsets, named);
    }

    private void topicMadeAnew() throws Exception {
        String topic = create("anew", 1);
        try (Producer<String, String> plain = producer("enable.idempotence", true);
                Producer<String, String> transactional = producer("transactional.id", topic)) {
            transactional.initTransactions();
            writeBoth(topic, plain, transactional, "before");
            admin.deleteTopics(Collections.singleton(topic)).all().get();
            create("anew", 1);
            writeBoth(topic, plain, transactional, "after");
        }
        List<String> read = read(topic, 1, 6);
        check(read.equals(written("after")), "read " + read);
    }

    private void pause() throws Exception {
        String topic = create("pause", 1);
        try (Producer<String, String> plain = producer("enable.idempotence", true);
                Producer<String, String> transactional = producer("transactional.id", topic)) {
            transactional.initTransactions();
            writeBoth(topic, plain, transactional, "before");
            Thread.sleep(forgottenAfterMs + 1_000);
            fill(topic);
            writeBoth(topic, plain, transactional, "after");
        }
        List<String> expected = written("before");
        expected.addAll(written("after"));
        List<String> read = read(topic, 1, 12);
        check(read.equals(expected), "read " + read);
    }

    private static void writeBoth(
            String topic, Producer<String, String> plain, Producer<String, String> transactional, String when)
            throws Exception {
        for (int i = 0; i < 3; i++) {
            plain.send(new ProducerRecord<>(topic, 0, "k", when + i)).get();
            transactional.beginTransaction();
            transactional.send(new ProducerRecord<>(topic, 0, "k", when + i + "t"));
            transactional.commitTransaction();
        }
    }

    private static List<String> written(String when) {
        List<String> values = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            values.add(when + i);
            values.add(when + i + "t");
        }
        return values;
    }

    /** A partition forgets idle producers when it has taken so much from others. */
    private void fill(String topic) throws Exception {
        Map<String, Object> config = config("linger.ms", 5, "enable.idempotence", false);
        try (Producer<byte[], byte[]> other =
                new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            Future<?> last = null;
            for (int i = 0; i < 40; i++) {
                last = other.send(new ProducerRecord<>(topic, 0, null, new byte[900_000]));
            }
            last.get();
        }
    }

    /**
     * The committed records, without those of {@link #fill}. A transaction is committed a moment before all its partitions know.
     *
     * @param expected how many there are to be
     */
    private List<String> read(String topic, int partitions, int expected) {
        List<TopicPartition> all = new ArrayList<>();
        for (int i = 0; i < partitions; i++) {
            all.add(new TopicPartition(topic, i));
        }
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = consumer("isolation.level", "read_committed")) {
            consumer.assign(all);
            consumer.seekToBeginning(all);
            Map<TopicPartition, Long> ends = consumer.endOffsets(all);
            long deadline = System.nanoTime() + TIMEOUT_NS;
            while (values.size() < expected
                    || all.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(200))) {
                    if (record.key() != null) {
                        values.add(record.value());
                    }
                }
                check(System.nanoTime() < deadline, values.size() + " records of " + topic + " were read");
            }
        }
        return values;
    }

    /** Makes a topic, also where one of its name is still being deleted. */
    private String create(String purpose, int partitions) throws Exception {
        String topic = name + "-" + purpose;
        Collection<NewTopic> wanted = Collections.singleton(new NewTopic(topic, partitions, (short) 3));
        long deadline = System.nanoTime() + TIMEOUT_NS;
        while (true) {
            try {
                admin.createTopics(wanted).all().get();
                return topic;
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof TopicExistsException) || System.nanoTime() > deadline) {
                    throw e;
                }
                Thread.sleep(100);
            }
        }
    }

    private Producer<String, String> producer(Object... more) {
        return new KafkaProducer<>(config(more), new StringSerializer(), new StringSerializer());
    }

    private KafkaConsumer<String, String> consumer(Object... more) {
        Map<String, Object> config = config(more);
        config.put("enable.auto.commit", false);
        return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    }

    private Map<String, Object> config(Object... more) {
        Map<String, Object> config = new HashMap<>();
        config.put("bootstrap.servers", servers);
        for (int i = 0; i < more.length; i += 2) {
            config.put((String) more[i], more[i + 1]);
        }
        return config;
    }

    private static void check(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
    }
}
