package io.barnabas.chaos.run.load;

import static java.util.Objects.requireNonNull;

import io.barnabas.chaos.rules.history.Answer;
import io.barnabas.chaos.rules.history.Call;
import io.barnabas.chaos.rules.history.Call.Reading;
import io.barnabas.chaos.rules.history.Records;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.LongDeserializer;

/** A consumer of assigned partitions that reads all records, or only committed ones. For one thread. */
final class Reader implements AutoCloseable {

    /** The value of a field that the consumer does not expose. */
    private static final long UNKNOWN = -1;

    private static final int UNKNOWN_NODE = -1;
    private static final int API_TIMEOUT_MS = 15_000;
    /** The first responses are slow when nodes and clients start at the same time on few processors. */
    private static final Duration BOUNDS_TIMEOUT = Duration.ofSeconds(60);

    private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);
    private static final Duration FINAL_POLL = Duration.ofMillis(200);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final Ledger ledger;
    private final List<TopicPartition> partitions;
    private final IsolationLevel isolation;
    private final int client;
    private final KafkaConsumer<Long, Long> consumer;
    private final Map<TopicPartition, Long> positions = new HashMap<>();

    /** The partitions in which the next poll does not continue the previous one. */
    private final Set<TopicPartition> sought = new HashSet<>();

    /** Creates a {@code read_uncommitted} reader. */
    Reader(Ledger ledger, String bootstrap, List<TopicPartition> partitions) {
        this(ledger, bootstrap, partitions, IsolationLevel.READ_UNCOMMITTED);
    }

    Reader(Ledger ledger, String bootstrap, List<TopicPartition> partitions, IsolationLevel isolation) {
        this.ledger = ledger;
        this.partitions = List.copyOf(partitions);
        this.isolation = isolation;
        this.client = ledger.newClient();
        this.consumer = consumer(
                bootstrap,
                Map.of(
                        ConsumerConfig.ISOLATION_LEVEL_CONFIG,
                        isolation.toString(),
                        ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                        API_TIMEOUT_MS));
        consumer.assign(this.partitions);
    }

    /** Returns a consumer without automatic commits and offset resets, unless the settings override that. */
    static KafkaConsumer<Long, Long> consumer(String bootstrap, Map<String, Object> settings) {
        return KafkaClients.ofScenario(bootstrap).consumer(settings, new LongDeserializer(), new LongDeserializer());
    }

    /**
     * Reads from the beginning of each partition until the workload is stopped.
     *
     * @param afterPoll receives the number of each successful poll, counted from 1
     */
    void follow(Workers workers, Duration betweenPolls, IntConsumer afterPoll) {
        seekToBeginning();
        for (int polls = 1; !workers.stopped(); polls++) {
            try {
                poll(POLL_TIMEOUT);
                afterPoll.accept(polls);
            } catch (RetriableException e) {
                // A fault. The poll is recorded as unknown, and the reader continues from its position.
            }
            workers.pause(betweenPolls);
        }
    }

    /**
     * Seeks to the beginning of each partition.
     *
     * @throws KafkaException when a partition's leader does not respond in time
     */
    void seekToBeginning() {
        consumer.beginningOffsets(partitions, BOUNDS_TIMEOUT).forEach(this::seek);
    }

    /** Sets the position of the next poll. */
    void seek(TopicPartition partition, long offset) {
        consumer.seek(partition, offset);
        positions.put(partition, offset);
        sought.add(partition);
    }

    /**
     * Polls once.
     *
     * @return the number of records
     * @throws OffsetOutOfRangeException when the records at the reader's position were deleted
     */
    int poll(Duration timeout) {
        // No high watermark is recorded: the consumer's may come from a ListOffsets response that is older than the
        // records.
        return poll(timeout, false, Map.of());
    }

    private int poll(Duration timeout, boolean isFinal, Map<TopicPartition, Long> highWatermarks) {
        Map<TopicPartition, Long> operations = new HashMap<>();
        for (TopicPartition partition : partitions) {
            operations.put(partition, ledger.invoked(client, question(partition, isFinal)));
        }
        try {
            ConsumerRecords<Long, Long> found = consumer.poll(timeout);
            Map<TopicPartition, OffsetAndMetadata> next = found.nextOffsets();
            next.forEach((partition, offset) -> positions.put(partition, offset.offset()));
            operations.forEach((partition, operation) -> ledger.answered(
                    operation,
                    new Answer.Polled(
                            UNKNOWN_NODE,
                            highWatermarks.getOrDefault(partition, UNKNOWN),
                            UNKNOWN,
                            requireNonNull(positions.get(partition)),
                            records(found.records(partition)))));
            sought.clear();
            return found.count();
        } catch (KafkaException e) {
            operations.values().forEach(operation -> ledger.unanswered(operation, e));
            throw e;
        }
    }

    private Call question(TopicPartition partition, boolean isFinal) {
        long position = requireNonNull(positions.get(partition));
        if (isolation == IsolationLevel.READ_COMMITTED) {
            return new Call.PollCommitted(partition, position, isFinal);
        }
        Reading following = sought.contains(partition) ? Reading.SOUGHT : Reading.FOLLOWING;
        return new Call.Poll(partition, position, isFinal ? Reading.FINAL : following);
    }

    static Records records(List<ConsumerRecord<Long, Long>> records) {
        return new Records(
                records.stream().mapToLong(ConsumerRecord::offset).toArray(),
                records.stream().mapToLong(ConsumerRecord::value).toArray(),
                records.stream().mapToLong(ConsumerRecord::timestamp).toArray());
    }

    /**
     * Sends ListOffsets for each partition.
     *
     * @param timestamp as in {@link Call.ListOffsets}
     * @return the offsets that were found; none when a partition has no leader in time
     */
    Map<TopicPartition, Long> ask(long timestamp, Duration timeout) {
        Map<TopicPartition, Long> operations = new HashMap<>();
        for (TopicPartition partition : partitions) {
            operations.put(partition, ledger.invoked(client, new Call.ListOffsets(partition, timestamp)));
        }
        try {
            Map<TopicPartition, Long> found = new HashMap<>();
            offsets(timestamp, timeout).forEach((partition, answer) -> {
                ledger.answered(requireNonNull(operations.get(partition)), answer);
                if (answer.offset() >= 0) {
                    found.put(partition, answer.offset());
                }
            });
            return found;
        } catch (KafkaException e) {
            operations.values().forEach(operation -> ledger.unanswered(operation, e));
            return Map.of();
        }
    }

    private Map<TopicPartition, Answer.FoundOffset> offsets(long timestamp, Duration timeout) {
        Map<TopicPartition, Answer.FoundOffset> answers = new HashMap<>();
        if (timestamp == Call.ListOffsets.LATEST || timestamp == Call.ListOffsets.EARLIEST) {
            Map<TopicPartition, Long> bounds = timestamp == Call.ListOffsets.LATEST
                    ? consumer.endOffsets(partitions, timeout)
                    : consumer.beginningOffsets(partitions, timeout);
            bounds.forEach((partition, offset) -> answers.put(partition, new Answer.FoundOffset(offset, UNKNOWN)));
        } else {
            Map<TopicPartition, Long> wanted = new HashMap<>();
            partitions.forEach(partition -> wanted.put(partition, timestamp));
            consumer.offsetsForTimes(wanted, timeout)
                    .forEach((partition, found) -> answers.put(
                            partition,
                            found == null
                                    ? new Answer.FoundOffset(UNKNOWN, UNKNOWN)
                                    : new Answer.FoundOffset(found.offset(), found.timestamp())));
        }
        return answers;
    }

    /**
     * Reads all partitions completely, after all writes have stopped and all faults are healed.
     *
     * @throws IllegalStateException when that takes longer than {@code timeout}
     */
    void readToTheEnd(Duration timeout) {
        Map<TopicPartition, Long> ends = ends(timeout);
        if (!readUpTo(ends, timeout)) {
            throw new IllegalStateException("the partitions could not be read within " + timeout + ": they end at "
                    + ends + ", the reader is at " + positions);
        }
    }

    /** Does the final reading up to these end offsets, and returns false when it does not reach them in time. */
    boolean readUpTo(Map<TopicPartition, Long> ends, Duration timeout) {
        long giveUp = System.nanoTime() + timeout.toNanos();
        do {
            if (System.nanoTime() - giveUp > 0) {
                return false;
            }
            poll(FINAL_POLL, true, ends);
        } while (partitions.stream()
                .anyMatch(partition -> requireNonNull(positions.get(partition)) < requireNonNull(ends.get(partition))));
        return true;
    }

    /** Seeks to the beginning of each partition, and returns the end offsets. */
    Map<TopicPartition, Long> ends(Duration timeout) {
        long giveUp = System.nanoTime() + timeout.toNanos();
        while (true) {
            try {
                seekToBeginning();
                return consumer.endOffsets(partitions);
            } catch (TimeoutException e) {
                if (System.nanoTime() - giveUp > 0) {
                    throw new IllegalStateException(
                            "the bounds of " + partitions + " could not be read within " + timeout, e);
                }
            }
        }
    }

    @Override
    public void close() {
        consumer.close(CloseOptions.timeout(CLOSE_TIMEOUT));
    }
}
