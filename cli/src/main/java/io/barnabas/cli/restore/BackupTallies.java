package io.barnabas.cli.restore;

import io.barnabas.net.common.compare.RangeReader;
import io.barnabas.net.common.compare.rules.RecordTally;
import io.barnabas.net.feature.copy.batch.CopiedBatches;
import io.barnabas.net.feature.copy.batch.RecordSource;
import io.barnabas.net.schema.format.SchemaId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;
import org.jspecify.annotations.Nullable;

/**
 * The facts that only reading all records of the backup gives: their number and checksum, and the schema ids that they use. A
 * partition that one run copies from its beginning is read once for both purposes. Any other is read again from its beginning, so
 * that damage which an earlier run has passed is found again. For any thread.
 */
final class BackupTallies {

    /** Each may hold a decompressed record of any size. */
    private static final int DECODERS = 4;

    /** The number of ids that are kept. The lowest are kept, since other binary data mostly gives large numbers. */
    private static final int MAX_IDS = 100_000;

    private final Semaphore decoders = new Semaphore(DECODERS);
    private final Map<TopicPartition, Summary> summaries = new ConcurrentHashMap<>();
    private final TreeMap<Integer, String> schemaIds = new TreeMap<>();

    /**
     * @param counted the range with the sample of keys that was counted
     * @param tally the text of its {@link RecordTally}
     */
    record Summary(RecordTally.Range range, RecordTally.Range counted, String tally, int largestBatch) {}

    /** The reading of one partition from its beginning. For one thread. */
    final class Scan {
        private final TopicPartition id;
        private final RecordTally.Range range;
        private final RecordTally tally;

        private int largestBatch;
        private int lastKeyId;
        private int lastValueId;

        private Scan(TopicPartition id, RecordTally.Range range) {
            this.id = id;
            this.range = range;
            this.tally = new RecordTally(range, RecordTally.MAX_KEYS);
        }

        void add(CopiedBatches batches) throws InterruptedException {
            decoders.acquire();
            try (BufferSupplier buffers = BufferSupplier.create()) {
                for (RecordBatch batch :
                        MemoryRecords.readableRecords(batches.batches().slice()).batches()) {
                    largestBatch = Math.max(largestBatch, batch.sizeInBytes());
                    try (CloseableIterator<Record> records = batch.streamingIterator(buffers)) {
                        records.forEachRemaining(this::add);
                    }
                }
            } finally {
                decoders.release();
            }
        }

        private void add(Record record) {
            tally.add(RecordTally.Entry.of(
                    record.offset(), record.timestamp(), record.key(), record.value(), record.headers()));
            lastKeyId = noteId(record.key(), lastKeyId);
            lastValueId = noteId(record.value(), lastValueId);
            for (Header header : record.headers()) {
                if (header.value() != null
                        && (header.key().equals(SchemaId.KEY_HEADER)
                                || header.key().equals(SchemaId.VALUE_HEADER))) {
                    noteId(ByteBuffer.wrap(header.value()), 0);
                }
            }
        }

        /** Returns the id with which the bytes begin, or else the last one. A GUID is never given to a second schema. */
        private int noteId(@Nullable ByteBuffer bytes, int last) {
            if (bytes != null
                    && SchemaId.read(bytes.duplicate()).orElse(null) instanceof SchemaId.Numeric(int number)
                    && number > 0
                    && number != last) {
                used(number, id.topic());
                return number;
            }
            return last;
        }

        void finish() {
            summaries.put(id, new Summary(range, tally.range(), tally.toString(), largestBatch));
        }
    }

    Scan begin(TopicPartition id, RecordTally.Range range) {
        return new Scan(id, range);
    }

    private synchronized void used(int id, String topic) {
        schemaIds.putIfAbsent(id, topic);
        if (schemaIds.size() > MAX_IDS) {
            schemaIds.pollLastEntry();
        }
    }

    /** The numbers that look like schema ids in the records that were read, each with a topic that has it. */
    synchronized NavigableMap<Integer, String> schemaIds() {
        return new TreeMap<>(schemaIds);
    }

    /** Returns whether a partition has been read, for any range. */
    boolean isRead(TopicPartition partition) {
        return summaries.containsKey(partition);
    }

    /** Reads the partitions that were not read for these ranges yet. */
    void read(Map<RestorePlan.Partition, RecordTally.Range> ranges, RangeReader.Listener progress) {
        Function<RestorePlan.Partition, RecordTally.Range> rangeOf =
                partition -> Objects.requireNonNull(ranges.get(partition));
        OpenPartitions.IN_HEAP.read(
                ranges.keySet().stream()
                        .filter(partition -> !isRead(partition.id())
                                || !of(partition.id()).range().equals(rangeOf.apply(partition)))
                        .toList(),
                rangeOf,
                partition -> read(partition, rangeOf.apply(partition), progress));
    }

    private void read(RestorePlan.Partition partition, RecordTally.Range range, RangeReader.Listener progress)
            throws IOException, InterruptedException {
        Scan scan = begin(partition.id(), range);
        try (RecordSource.Reader reader = partition.backup().reader(0)) {
            long offset = partition.backup().startOffset();
            for (Optional<CopiedBatches> next = reader.next(); next.isPresent(); next = reader.next()) {
                scan.add(next.get());
                long end = Math.max(offset, next.get().endOffset());
                progress.advanced(end - offset, next.get().batches().remaining());
                offset = end;
            }
        }
        scan.finish();
    }

    Summary of(TopicPartition partition) {
        return Objects.requireNonNull(summaries.get(partition));
    }
}
