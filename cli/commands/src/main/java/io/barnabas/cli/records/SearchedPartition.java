package io.barnabas.cli.records;

import io.barnabas.net.common.record.RecordSearch;
import io.barnabas.net.common.record.RecordSearch.Found;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** A partition in which a consumer searches; the consumer reads one of them at a time. */
record SearchedPartition(
        Consumer<byte[], byte[]> consumer,
        RemoteWait remote,
        TopicPartition partition,
        long start,
        long end,
        Predicate<ConsumerRecord<byte[], byte[]>> wanted)
        implements RecordSearch.Partition<ConsumerRecord<byte[], byte[]>> {

    private static final Duration POLL = Duration.ofMillis(200);
    /** The number of polls without records after which a search ends: an open transaction ends what can be read. */
    private static final int TRIES = 10;

    @Override
    public long read(long from, long below, Predicate<Found<ConsumerRecord<byte[], byte[]>>> take) {
        if (!consumer.assignment().equals(Set.of(partition)) || consumer.position(partition) != from) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, from);
        }
        // Records in the remote storage come late, but they come.
        for (int tries = 1; tries % (TRIES + 1) != 0 || remote.explain(Map.of(partition, from)); tries++) {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                if (record.offset() >= below) {
                    return below;
                }
                if (wanted.test(record) && !take.test(found(record))) {
                    return record.offset() + 1;
                }
            }
            long next = consumer.position(partition);
            if (next != from) {
                return next;
            }
        }
        return from;
    }

    private static Found<ConsumerRecord<byte[], byte[]>> found(ConsumerRecord<byte[], byte[]> record) {
        return new Found<>(
                record.partition(),
                record.offset(),
                record.timestamp(),
                Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize()),
                record);
    }
}
