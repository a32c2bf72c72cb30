package io.barnabas.net.broker.offsets;

import io.barnabas.metadata.GroupLog;
import io.barnabas.metadata.rules.image.OffsetsTopic;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * A record batch with all entries of a partition in a range of offsets, as far as they were not compacted away.
 *
 * @param from the start of the range; the first record may have a higher offset
 * @param to the offset after the last record
 */
record OffsetsBatch(Position from, long to, ByteBuffer bytes) {

    /** The size of the entries at which a batch ends. Their records are smaller. */
    private static final int ENTRY_BYTES = 32 << 10;

    /** Encodes entries of one partition, in the order of their offsets, as batches that cover all offsets from a position on. */
    static List<OffsetsBatch> of(Position from, List<GroupLog.Entry> entries) {
        List<OffsetsBatch> batches = new ArrayList<>();
        Position next = from;
        int first = 0;
        while (first < entries.size()) {
            long baseOffset = entries.get(first).offset();
            int end = first;
            int size = 0;
            // A record's offset is an int above that of its batch.
            while (end < entries.size()
                    && size < ENTRY_BYTES
                    && entries.get(end).offset() - baseOffset < Integer.MAX_VALUE) {
                size += entries.get(end++).sizeInBytes();
            }
            OffsetsBatch batch = new OffsetsBatch(
                    next, entries.get(end - 1).offset() + 1, encode(entries.subList(first, end), size));
            batches.add(batch);
            next = batch.next();
            first = end;
        }
        return batches;
    }

    private static ByteBuffer encode(List<GroupLog.Entry> entries, int estimatedBytes) {
        try (MemoryRecordsBuilder builder = MemoryRecords.builder(
                ByteBuffer.allocate(estimatedBytes),
                RecordBatch.MAGIC_VALUE_V2,
                Compression.NONE,
                TimestampType.CREATE_TIME,
                entries.getFirst().offset(),
                RecordBatch.NO_TIMESTAMP,
                OffsetsTopic.LEADER_EPOCH)) {
            for (GroupLog.Entry entry : entries) {
                builder.appendWithOffset(
                        entry.offset(),
                        Math.max(0, entry.timeMs()),
                        KafkaRecords.key(entry.key()),
                        entry.value().map(KafkaRecords::value).orElse(null));
            }
            ByteBuffer built = builder.build().buffer();
            return ByteBuffer.allocate(built.remaining()).put(built).flip();
        }
    }

    Position next() {
        return new Position(from.partition(), to);
    }

    int sizeInBytes() {
        return bytes.remaining();
    }
}
