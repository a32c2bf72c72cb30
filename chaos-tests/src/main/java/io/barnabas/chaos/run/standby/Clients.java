package io.barnabas.chaos.run.standby;

import io.barnabas.chaos.rules.standby.RecordId;
import io.barnabas.chaos.rules.standby.Write;
import io.barnabas.chaos.run.load.Workers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The applications of one round, which work on that round's source. Every round uses the same transactional ids and
 * groups. A client that fails is replaced by a new one.
 */
final class Clients {

    static final String SUBSCRIBING_GROUP = "billing";
    static final List<String> GROUPS = List.of(SUBSCRIBING_GROUP, "audit");
    static final List<TopicPartition> CONSUMED = StandbyTopics.partitions(StandbyTopics.ORDERS, StandbyTopics.PAYMENTS);

    /** Short, since the members of a killed source are still in their group when it restarts. */
    static final String SESSION_TIMEOUT_MS = "3000";

    private static final int KEYS = 20;
    private static final Duration RECORD_PAUSE = Duration.ofMillis(80);
    private static final Duration COMMIT_PAUSE = Duration.ofMillis(200);

    private final Site site;
    private final int round;
    private final Workers workers = new Workers("standby", 1);
    private final AtomicInteger sequence = new AtomicInteger();
    private final Map<RecordId, Write> writes = new ConcurrentHashMap<>();
    private final Map<String, Set<RecordId>> read;
    private final Map<String, Map<TopicPartition, Long>> reached = new ConcurrentHashMap<>();

    /** The clients that have not had a write or a commit acknowledged yet. */
    private final Set<String> starting = ConcurrentHashMap.newKeySet();

    private volatile String lastFailure = "none";

    /**
     * Starts the clients.
     *
     * @param read the records that each group has read in any round: concurrent sets, to which the consumers add
     */
    Clients(Site site, int round, long seed, Map<String, Set<RecordId>> read) {
        this.site = site;
        this.round = round;
        this.read = read;
        SplittableRandom seeds = new SplittableRandom(seed + round);
        SplittableRandom forRecords = seeds.split();
        start("producer", () -> produce(forRecords));
        for (String id : List.of("payer-1", "payer-2")) {
            SplittableRandom forTransactions = seeds.split();
            start(id, () -> transact(id, forTransactions));
        }
        GROUPS.forEach(group -> start(group, () -> consume(group)));
    }

    private void start(String name, Workers.Work session) {
        starting.add(name);
        workers.start(() -> {
            while (!workers.stopped()) {
                try {
                    session.run();
                } catch (KafkaException | ExecutionException | InterruptedException e) {
                    lastFailure = name + ": " + e;
                    workers.pause(COMMIT_PAUSE);
                }
            }
        });
    }

    private KafkaProducer<String, String> producer(Map<String, String> more) {
        Map<String, Object> settings = site.clientSettings();
        settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, "true");
        settings.putAll(more);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private void produce(SplittableRandom random) {
        KafkaProducer<String, String> producer = producer(Map.of());
        long session = newId().number();
        try {
            sendPlain(producer, session, StandbyTopics.IDLE, "key");
            while (!workers.stopped()) {
                for (int i = 0; i < 14; i++) {
                    sendPlain(producer, session, StandbyTopics.ORDERS, "key-" + random.nextInt(KEYS));
                }
                sendPlain(producer, session, StandbyTopics.PRICES, "key-" + random.nextInt(KEYS));
                // Compaction cannot excuse the loss of a record whose key is never written again.
                sendPlain(producer, session, StandbyTopics.PRICES, "once-" + sequence.get());
                workers.pause(RECORD_PAUSE);
            }
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    private void sendPlain(KafkaProducer<String, String> producer, long session, StandbyTopics topic, String key) {
        Write write = begin(session, topic, key, Write.Outcome.UNKNOWN);
        Callback acknowledgement = (metadata, failure) -> {
            if (failure == null) {
                note(write, Write.Outcome.COMMITTED, metadata.offset());
                starting.remove("producer");
            }
        };
        Future<RecordMetadata> _ = producer.send(record(write), acknowledgement);
    }

    private void transact(String id, SplittableRandom random) throws ExecutionException, InterruptedException {
        KafkaProducer<String, String> producer = producer(Map.of(ProducerConfig.TRANSACTIONAL_ID_CONFIG, id));
        long session = newId().number();
        try {
            producer.initTransactions();
            for (boolean commit = true; !workers.stopped(); commit = random.nextInt(3) > 0) {
                producer.beginTransaction();
                List<Write> open = new ArrayList<>();
                for (int left = random.nextInt(2, 5); left > 0; left--) {
                    Write write = begin(
                            session, StandbyTopics.PAYMENTS, "key-" + random.nextInt(KEYS), Write.Outcome.ABORTED);
                    open.add(note(
                            write,
                            Write.Outcome.ABORTED,
                            producer.send(record(write)).get().offset()));
                    workers.pause(Duration.ofMillis(random.nextInt(150)));
                }
                if (commit) {
                    open.forEach(write -> note(write, Write.Outcome.UNKNOWN, write.offset()));
                    producer.commitTransaction();
                    open.forEach(write -> note(write, Write.Outcome.COMMITTED, write.offset()));
                    starting.remove(id);
                } else {
                    producer.abortTransaction();
                }
            }
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    private RecordId newId() {
        return new RecordId(round, sequence.incrementAndGet());
    }

    private Write begin(long session, StandbyTopics topic, String name, Write.Outcome outcome) {
        String key = round + "/" + name;
        RecordId id = newId();
        Write write = new Write(id, session, topic.partitionOf(key), key, outcome, -1, 0);
        writes.put(id, write);
        return write;
    }

    private Write note(Write write, Write.Outcome outcome, long offset) {
        Write noted = new Write(
                write.id(), write.session(), write.partition(), write.key(), outcome, offset, System.nanoTime());
        writes.put(write.id(), noted);
        return noted;
    }

    private static ProducerRecord<String, String> record(Write write) {
        return new ProducerRecord<>(
                write.partition().topic(),
                write.partition().partition(),
                write.key(),
                write.id().toString());
    }

    private void consume(String group) {
        KafkaConsumer<String, String> consumer = site.consumer(Map.of(
                ConsumerConfig.GROUP_ID_CONFIG, group,
                ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, SESSION_TIMEOUT_MS,
                ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG, "500"));
        try {
            if (group.equals(SUBSCRIBING_GROUP)) {
                consumer.subscribe(
                        CONSUMED.stream().map(TopicPartition::topic).distinct().toList());
            } else {
                consumer.assign(CONSUMED);
            }
            Set<RecordId> ids = read.computeIfAbsent(group, _ -> ConcurrentHashMap.newKeySet());
            Map<TopicPartition, Long> positions = reached.computeIfAbsent(group, _ -> new ConcurrentHashMap<>());
            while (!workers.stopped()) {
                consumer.poll(COMMIT_PAUSE).forEach(record -> {
                    ids.add(RecordId.parse(record.value()));
                    positions.merge(
                            new TopicPartition(record.topic(), record.partition()), record.offset() + 1, Math::max);
                });
                consumer.commitSync();
                if (positions.keySet().containsAll(CONSUMED)) {
                    starting.remove(group);
                }
                workers.pause(COMMIT_PAUSE);
            }
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }

    /** Waits until every client works. */
    void awaitProgress() throws InterruptedException {
        Supplier<String> what = () -> starting + " work on " + site.name() + "; the last failure: " + lastFailure;
        Await.until(what, starting::isEmpty);
    }

    /** Returns the offset after the last record that a group has read in this round, or 0. */
    long reached(String group, TopicPartition partition) {
        return reached.getOrDefault(group, Map.of()).getOrDefault(partition, 0L);
    }

    /** Ends the clients without waiting for their cluster. */
    void abandon() throws InterruptedException {
        workers.interrupt();
        workers.stop(Await.TIMEOUT);
    }

    /** Returns all that was sent. The outcomes are final once the clients have ended. */
    List<Write> writes() {
        return writes.values().stream()
                .sorted(Comparator.comparingInt(write -> write.id().sequence()))
                .toList();
    }
}
