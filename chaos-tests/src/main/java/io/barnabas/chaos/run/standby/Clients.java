package io.barnabas.chaos.run.standby;

import io.barnabas.chaos.rules.history.Write;
import io.barnabas.chaos.run.load.Workers;
import io.barnabas.chaos.run.load.facts.FactRecorder;
import io.barnabas.chaos.run.load.facts.KeyedProducer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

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

    private final RoundSite site;
    private final int round;
    private final Workers workers = new Workers("standby", 1);
    private final FactRecorder recorder;
    private final Map<String, Map<TopicPartition, Long>> reached = new ConcurrentHashMap<>();

    /** The clients that have not had a write or a commit acknowledged yet. */
    private final Set<String> starting = ConcurrentHashMap.newKeySet();

    private volatile String lastFailure = "none";

    /** Starts the clients. */
    Clients(RoundSite site, int round, long seed, FactRecorder recorder) {
        this.site = site;
        this.round = round;
        this.recorder = recorder;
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

    private void produce(SplittableRandom random) {
        try (KeyedProducer producer =
                new KeyedProducer(recorder, site.kafka(), Map.of(), _ -> starting.remove("producer"))) {
            var _ = send(producer, StandbyTopics.IDLE, "key");
            while (!workers.stopped()) {
                for (int i = 0; i < 14; i++) {
                    var _ = send(producer, StandbyTopics.ORDERS, "key-" + random.nextInt(KEYS));
                }
                var _ = send(producer, StandbyTopics.PRICES, "key-" + random.nextInt(KEYS));
                // Compaction cannot excuse the loss of a record whose key is never written again.
                var _ = send(producer, StandbyTopics.PRICES, "once-" + recorder.nextNumber());
                workers.pause(RECORD_PAUSE);
            }
        }
    }

    private void transact(String id, SplittableRandom random) throws ExecutionException, InterruptedException {
        Map<String, Object> settings = Map.of(ProducerConfig.TRANSACTIONAL_ID_CONFIG, id);
        try (KeyedProducer producer = new KeyedProducer(recorder, site.kafka(), settings, _ -> starting.remove(id))) {
            for (boolean commit = true; !workers.stopped(); commit = random.nextInt(3) > 0) {
                producer.begin();
                for (int left = random.nextInt(2, 5); left > 0; left--) {
                    send(producer, StandbyTopics.PAYMENTS, "key-" + random.nextInt(KEYS))
                            .get();
                    workers.pause(Duration.ofMillis(random.nextInt(150)));
                }
                if (commit) {
                    producer.commit();
                } else {
                    producer.abort();
                }
            }
        }
    }

    private Future<?> send(KeyedProducer producer, StandbyTopics topic, String name) {
        String key = round + "/" + name;
        Write.Kind kind = topic == StandbyTopics.PRICES ? Write.Kind.ROW : Write.Kind.PLAIN;
        return producer.send(
                new Write.Content(kind, topic.topic(), key),
                topic.partitionOf(key).partition());
    }

    private void consume(String group) {
        KafkaConsumer<String, byte[]> consumer = site.kafka()
                .consumer(
                        Map.of(
                                ConsumerConfig.GROUP_ID_CONFIG, group,
                                ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, SESSION_TIMEOUT_MS,
                                ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG, "500"),
                        true);
        try {
            if (group.equals(SUBSCRIBING_GROUP)) {
                consumer.subscribe(
                        CONSUMED.stream().map(TopicPartition::topic).distinct().toList());
            } else {
                consumer.assign(CONSUMED);
            }

            Map<TopicPartition, Long> positions = reached.computeIfAbsent(group, _ -> new ConcurrentHashMap<>());
            while (!workers.stopped()) {
                ConsumerRecords<String, byte[]> records = consumer.poll(COMMIT_PAUSE);
                recorder.received(group, records);
                records.forEach(record -> positions.merge(
                        new TopicPartition(record.topic(), record.partition()), record.offset() + 1, Math::max));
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
}
