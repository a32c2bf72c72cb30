package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.everything.FinalState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Reads topics from their beginning with a new consumer, and keeps the places of their keys. */
final class LogReader implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofSeconds(45);

    private static final Duration POLL = Duration.ofMillis(200);

    private final Ledger ledger;
    private final Admin admin;
    private final KafkaConsumer<String, byte[]> consumer;
    private final Map<String, List<FinalState.Position>> records = new HashMap<>();
    private final Map<TopicPartition, Long> ends = new HashMap<>();

    LogReader(Site site, Ledger ledger, boolean isCommitted) {
        this.ledger = ledger;
        String bootstrap = site.cluster().bootstrap();
        this.admin =
                Admin.create(Clients.settings(bootstrap, Map.of("default.api.timeout.ms", (int) TIMEOUT.toMillis())));
        this.consumer = consumer(bootstrap, isCommitted, Map.of());
    }

    static KafkaConsumer<String, byte[]> consumer(String bootstrap, boolean isCommitted, Map<String, Object> more) {
        Map<String, Object> settings = Clients.settings(bootstrap, more);
        settings.put("isolation.level", isCommitted ? "read_committed" : "read_uncommitted");
        settings.put("auto.offset.reset", "earliest");
        settings.put("enable.auto.commit", false);
        settings.put("allow.auto.create.topics", false);
        settings.put("default.api.timeout.ms", 15_000);
        return new KafkaConsumer<>(settings, new StringDeserializer(), new ByteArrayDeserializer());
    }

    Admin admin() {
        return admin;
    }

    Map<String, List<FinalState.Position>> records() {
        return records;
    }

    Map<TopicPartition, Long> ends() {
        return ends;
    }

    /** Returns the size of the ISR of each partition of the selected topics. */
    Map<TopicPartition, Integer> inSync(Predicate<String> topics) throws InterruptedException, ExecutionException {
        List<String> names =
                admin.listTopics().names().get().stream().filter(topics).toList();
        Map<TopicPartition, Integer> sizes = new HashMap<>();
        for (TopicDescription topic :
                admin.describeTopics(names).allTopicNames().get().values()) {
            topic.partitions()
                    .forEach(partition -> sizes.put(
                            new TopicPartition(topic.name(), partition.partition()),
                            partition.isr().size()));
        }
        return sizes;
    }

    /**
     * Reads the selected topics to their present ends, and on until the expected keys have arrived or the time is over.
     *
     * @return a sentence for each wrong value, and for each partition whose end was not reached
     */
    List<String> read(Predicate<String> topics, Set<String> expected, Duration timeout)
            throws InterruptedException, ExecutionException {
        Set<TopicPartition> unfinished = new HashSet<>(inSync(topics).keySet());
        if (unfinished.isEmpty()) {
            return List.of();
        }
        admin.listOffsets(
                        unfinished.stream().collect(Collectors.toMap(partition -> partition, _ -> OffsetSpec.latest())))
                .all()
                .get()
                .forEach((partition, end) -> ends.put(partition, end.offset()));
        consumer.assign(unfinished);
        List<String> failures = new ArrayList<>();
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        while (!(unfinished.isEmpty() && records.keySet().containsAll(expected))
                && System.nanoTime() - deadlineNs < 0) {
            for (ConsumerRecord<String, byte[]> record : consumer.poll(POLL)) {
                Integer hash = record.key() == null ? null : ledger.valueHashes.get(record.key());
                if (hash != null && hash != Arrays.hashCode(record.value())) {
                    failures.add(record.key() + " has a wrong value in " + record.topic());
                }
                records.computeIfAbsent(record.key(), _ -> new ArrayList<>())
                        .add(new FinalState.Position(
                                new TopicPartition(record.topic(), record.partition()), record.offset()));
            }
            unfinished.removeIf(partition -> consumer.position(partition) >= ends.getOrDefault(partition, 0L));
        }
        unfinished.forEach(partition -> failures.add("a consumer of " + partition + " stays at offset "
                + consumer.position(partition) + ", before the end at " + ends.get(partition)));
        return failures;
    }

    @Override
    public void close() {
        consumer.close();
        admin.close(Duration.ZERO);
    }
}
