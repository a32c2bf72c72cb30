package io.barnabas.log.compact;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.Batches;
import io.barnabas.log.rules.TombstoneRules;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Held against {@link MemoryRecords#filterTo}, by which Kafka's cleaner writes, with the same choice of records. */
class SupersededFilterTest {

    private static final int KEYS = 12;

    private final DecompressionBudget decompression = DecompressionBudget.alone();

    @Test
    @Tag("search")
    void leavesWhatKafkasFilterLeaves() throws Exception {
        int[] changed = new int[1];
        Seeds.run("superseded records", Seeds.bound(60, 600), random -> {
            long base = random.nextLong(1_000);
            ByteBuffer batch = batch(random, base);
            long now = 10_000;
            // What one cleaning has left is cleaned again: horizons are set by one and pass with another.
            for (int round = 0; round < 4 && batch.hasRemaining(); round++) {
                Cleaning cleaning = new Cleaning(random, base, now);
                ByteBuffer expected = cleaning.byKafka(batch);
                ByteBuffer kept = cleaning.byFilter(batch);
                assertThat(cleaning.changes(batch)).isEqualTo(!kept.equals(batch));
                assertSame(kept, expected);
                changed[0] += kept.equals(batch) ? 0 : 1;
                batch = ByteBuffer.allocate(kept.remaining()).put(kept).flip();
                now += random.nextInt(800);
            }
        });
        assertThat(changed[0]).isPositive();
    }

    /** One filter's settings. */
    private final class Cleaning {

        final Map<String, Long> newest = new HashMap<>();
        final Map<Long, Long> lastOffsets = new HashMap<>();
        final long mappedTo;
        final long writtenTo;
        final long nowMs;

        Cleaning(SplittableRandom random, long base, long nowMs) {
            for (int i = 0; i < KEYS; i++) {
                if (random.nextInt(3) > 0) {
                    newest.put("k" + i, base + random.nextInt(12));
                }
            }
            lastOffsets.put(7L, base + random.nextInt(10));
            this.mappedTo = base + (random.nextInt(4) == 0 ? random.nextInt(10) : 20);
            this.writtenTo = base + random.nextInt(20);
            this.nowMs = nowMs;
        }

        private <T> T filter(Use<T> use) throws IOException {
            try (KeyMap map = KeyMap.of(100, 1 << 20)) {
                newest.forEach((key, offset) -> {
                    byte[] bytes = key.getBytes(UTF_8);
                    map.take(bytes, 0, bytes.length);
                    map.put(offset);
                });
                Removals removals = new Removals();
                removals.begin(Long.MAX_VALUE);
                return use.of(new SupersededFilter(
                        map,
                        mappedTo,
                        id -> lastOffsets.getOrDefault(id, -1L),
                        nowMs,
                        1_000,
                        removals,
                        decompression,
                        (header, e) -> {
                            throw new AssertionError(e);
                        }));
            }
        }

        ByteBuffer byFilter(ByteBuffer batch) throws IOException {
            return filter(filter -> filter.apply(batch, writtenTo));
        }

        boolean changes(ByteBuffer batch) throws IOException {
            return filter(filter -> filter.changes(batch, writtenTo));
        }

        ByteBuffer byKafka(ByteBuffer batch) {
            MemoryRecords.RecordFilter choice = new MemoryRecords.RecordFilter(nowMs, 1_000) {
                @Override
                protected BatchRetentionResult checkBatchRetention(RecordBatch each) {
                    Long last = lastOffsets.get(each.producerId());
                    boolean needed = each.nextOffset() == writtenTo
                            || each.hasProducerId() && last != null && last == each.lastOffset();
                    return new BatchRetentionResult(
                            needed ? BatchRetention.RETAIN_EMPTY : BatchRetention.DELETE_EMPTY, false);
                }

                @Override
                protected boolean shouldRetainRecord(RecordBatch each, Record record) {
                    if (record.offset() >= mappedTo) {
                        return true;
                    }
                    return record.hasKey()
                            && TombstoneRules.keeps(
                                    record.offset(),
                                    newest.getOrDefault(
                                            UTF_8.decode(record.key()).toString(), -1L),
                                    !record.hasValue(),
                                    each.deleteHorizonMs(),
                                    nowMs);
                }
            };
            return MemoryRecords.readableRecords(batch.duplicate())
                    .filterTo(choice, ByteBuffer.allocate(1 << 16), BufferSupplier.NO_CACHING, Integer.MAX_VALUE)
                    .outputBuffer()
                    .flip();
        }
    }

    private interface Use<T> {
        T of(SupersededFilter filter) throws IOException;
    }

    private static void assertSame(ByteBuffer kept, ByteBuffer expected) {
        assertThat(kept.hasRemaining()).isEqualTo(expected.hasRemaining());
        if (!kept.hasRemaining()) {
            return;
        }
        BatchHeader header = BatchHeader.parse(kept, 0);
        if (!header.isCompressed()) {
            assertThat(kept).isEqualTo(expected);
        }
        MutableRecordBatch ours = batchOf(kept);
        MutableRecordBatch theirs = batchOf(expected);
        ours.ensureValid();
        assertThat(records(ours)).isEqualTo(records(theirs));
        BatchHeader wanted = BatchHeader.parse(expected, 0);
        assertThat(header)
                .usingRecursiveComparison()
                .ignoringFields("sizeInBytes", "crc")
                .isEqualTo(wanted);
    }

    private static MutableRecordBatch batchOf(ByteBuffer batch) {
        return MemoryRecords.readableRecords(batch.duplicate()).batchIterator().next();
    }

    private static List<Record> records(RecordBatch batch) {
        List<Record> records = new ArrayList<>();
        batch.forEach(records::add);
        return records;
    }

    private static ByteBuffer batch(SplittableRandom random, long base) {
        SimpleRecord[] records = new SimpleRecord[1 + random.nextInt(10)];
        for (int i = 0; i < records.length; i++) {
            Header[] headers = new Header[random.nextInt(2)];
            for (int j = 0; j < headers.length; j++) {
                headers[j] = new RecordHeader("h" + j, random.nextBoolean() ? null : new byte[5]);
            }
            String key = random.nextInt(10) == 0 ? null : "k" + random.nextInt(KEYS);
            byte[] value = random.nextInt(4) == 0 ? null : new byte[random.nextInt(300)];
            records[i] = new SimpleRecord(
                    random.nextInt(10) == 0 ? -1 : 5_000 + random.nextInt(-200, 200),
                    key == null ? null : key.getBytes(UTF_8),
                    value,
                    headers);
        }
        boolean producer = random.nextBoolean();
        TimestampType type = random.nextInt(4) == 0 ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME;
        ByteBuffer batch = MemoryRecords.withRecords(
                        (byte) 2,
                        base,
                        Compression.of(CompressionType.values()[random.nextInt(5)])
                                .build(),
                        type,
                        producer ? 7 : -1,
                        (short) (producer ? 2 : -1),
                        producer ? 30 : -1,
                        9,
                        false,
                        records)
                .buffer();
        return Batches.changed(batch, copy -> {});
    }
}
