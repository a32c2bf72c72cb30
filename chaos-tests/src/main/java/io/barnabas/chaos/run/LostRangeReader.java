package io.barnabas.chaos.run;

import io.barnabas.chaos.run.load.KafkaClients;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * A consumer of the offsets of a damaged segment, in a partition that has a record at every offset from 0 on. It may
 * have to wait until the segment is restored. It must get each record, and the log start offset must stay at 0.
 *
 * @param to the offset after the last one
 */
record LostRangeReader(TopicPartition partition, long from, long to) {
    private static final Duration POLL = Duration.ofMillis(500);

    static Consumer<byte[], byte[]> consumer(String bootstrap) {
        return KafkaClients.ofScenario(bootstrap)
                .consumer(
                        Map.of(ConsumerConfig.REQUEST_TIMEOUT_MS_CONFIG, 10_000),
                        new ByteArrayDeserializer(),
                        new ByteArrayDeserializer());
    }

    /** Reads the range, and returns the violation that it finds. */
    Optional<String> read(Consumer<byte[], byte[]> consumer, BooleanSupplier isTimedOut) {
        consumer.assign(List.of(partition));
        consumer.seek(partition, from);
        long next = from;
        while (next < to) {
            if (isTimedOut.getAsBoolean()) {
                return violation("a consumer still waits at offset " + next + " although the segment is back");
            }
            try {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                    if (record.offset() != next) {
                        return violation("a consumer at offset " + next + " got offset " + record.offset());
                    }
                    next++;
                }
                if (consumer.position(partition, POLL) > next) {
                    return violation("a consumer was moved past offset " + next + " without its record");
                }
                long start = Objects.requireNonNull(
                        consumer.beginningOffsets(List.of(partition), POLL).get(partition));
                if (start != 0) {
                    return violation("the log start moved to offset " + start);
                }
            } catch (RetriableException e) {
                // The leader is down, or waits for the bucket.
            } catch (KafkaException e) {
                return violation("a consumer at offset " + next + " failed instead of waiting: " + e);
            }
        }
        return Optional.empty();
    }

    private Optional<String> violation(String what) {
        return Optional.of(partition + " lost the segment of offsets " + from + " to " + (to - 1) + ", and " + what);
    }
}
