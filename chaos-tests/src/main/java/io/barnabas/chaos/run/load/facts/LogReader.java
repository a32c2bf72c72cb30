package io.barnabas.chaos.run.load.facts;

import io.barnabas.chaos.rules.history.LogContent;
import io.barnabas.chaos.rules.history.Records;
import io.barnabas.chaos.rules.history.Write;
import io.barnabas.chaos.run.load.KafkaClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/** Reads topics from their beginning with a new consumer. */
public final class LogReader implements AutoCloseable {

    public static final Duration TIMEOUT = Duration.ofSeconds(45);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final String LOST = "lost.";

    private final FactRecorder recorder;
    private final boolean isCommitted;
    private final Admin admin;
    private final KafkaConsumer<String, byte[]> consumer;
    private final List<LogContent.Entry> entries = new ArrayList<>();
    private final Set<Long> numbers = new HashSet<>();

    public LogReader(FactRecorder recorder, KafkaClients kafka, boolean isCommitted) {
        this.recorder = recorder;
        this.isCommitted = isCommitted;
        this.admin = kafka.admin(TIMEOUT);
        this.consumer = kafka.consumer(Map.of(), isCommitted);
    }

    public Admin admin() {
        return admin;
    }

    public boolean has(Write write) {
        return numbers.contains(write.number());
    }

    /** Returns the size of the ISR of each partition of the selected topics. */
    public Map<TopicPartition, Integer> inSync(Predicate<String> topics)
            throws InterruptedException, ExecutionException {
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

    /** Returns the high watermarks of the selected topics. */
    public Map<TopicPartition, Long> ends(Predicate<String> topics) throws InterruptedException, ExecutionException {
        Map<TopicPartition, OffsetSpec> request = inSync(topics).keySet().stream()
                .collect(Collectors.toMap(partition -> partition, _ -> OffsetSpec.latest()));
        Map<TopicPartition, Long> ends = new HashMap<>();
        admin.listOffsets(request).all().get().forEach((partition, end) -> ends.put(partition, end.offset()));
        return ends;
    }

    /**
     * Reads partitions to these ends, and on until the expected records have arrived or the time is over.
     *
     * @return a sentence for each partition whose end was not reached
     */
    public List<String> read(Map<TopicPartition, Long> ends, List<Write> expected, Duration timeout) {
        return read(ends, expected, timeout, _ -> {});
    }

    /** As {@link #read(Map, List, Duration)}, with an action on each record. */
    public List<String> read(
            Map<TopicPartition, Long> ends,
            List<Write> expected,
            Duration timeout,
            Consumer<ConsumerRecord<String, byte[]>> action) {
        if (ends.isEmpty()) {
            return List.of();
        }
        Set<TopicPartition> unfinished = new HashSet<>(ends.keySet());
        consumer.assign(unfinished);
        List<String> failures = new ArrayList<>();
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        while (!(unfinished.isEmpty() && expected.stream().allMatch(this::has)) && System.nanoTime() - deadlineNs < 0) {
            for (ConsumerRecord<String, byte[]> record : consumer.poll(POLL)) {
                action.accept(record);
                long number = recorder.numberOf(record);
                numbers.add(number);
                entries.add(new LogContent.Entry(
                        new TopicPartition(record.topic(), record.partition()),
                        record.offset(),
                        number,
                        record.timestamp()));
            }
            unfinished.removeIf(partition -> consumer.position(partition) >= ends.getOrDefault(partition, 0L));
        }
        unfinished.forEach(partition -> failures.add("a consumer of " + partition + " stays at offset "
                + consumer.position(partition) + ", before the end at " + ends.get(partition)));
        return failures;
    }

    /** Reads and records the topics of lost records, and returns the failures. */
    public List<String> readSaved() throws InterruptedException, ExecutionException {
        List<String> failures = read(ends(topic -> topic.startsWith(LOST)), List.of(), TIMEOUT);
        note(LogContent.Role.SAVED, topic -> topic.substring(LOST.length()), Map.of());
        return failures;
    }

    /** Records all that was read, under the names of the original topics. */
    public void note(LogContent.Role role, UnaryOperator<String> original, Map<TopicPartition, Long> ends) {
        Map<TopicPartition, Records> renamed = new HashMap<>();
        LogContent.of(role, isCommitted, entries, ends)
                .partitions()
                .forEach((partition, records) -> renamed.put(
                        new TopicPartition(original.apply(partition.topic()), partition.partition()), records));
        recorder.note(new LogContent(role, isCommitted, renamed, ends));
    }

    /** Leaves some topics out of {@link #note}. */
    public void forget(Set<String> topics) {
        entries.removeIf(entry -> topics.contains(entry.partition().topic()));
    }

    @Override
    public void close() {
        consumer.close(CloseOptions.timeout(Duration.ZERO));
        admin.close(Duration.ZERO);
    }
}
