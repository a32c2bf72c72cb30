package io.barnabas.net.common.compare.rules;

import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.Pieces;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * The number and the checksum of a partition's committed records in a range of offsets. Offsets alone prove too little: markers,
 * aborted transactions and compaction leave offsets without a record, and another log can have other records at the same offsets.
 *
 * <p>Two logs are compacted at different times, so in a compacted one only what compaction always keeps is counted: the latest
 * record of each key that is not deleted. That takes memory for each key, so a tally may be limited to a sample of the
 * keys, chosen by their hash.
 */
public final class RecordTally {

    /** The number of keys of a compacted partition that are compared. Several partitions are in a command's small heap at once. */
    public static final int MAX_KEYS = 50_000;

    private final int maxKeys;
    private Range range;
    private final Map<Long, Long> latestByKey = new HashMap<>();
    private long count;
    private long checksum;

    /**
     * The part of a partition that is compared.
     *
     * @param to the offset after the last one
     * @param compacted whether the source or the copy may have been compacted
     * @param sampleBits the number of low bits that are zero in the hashes of the compared keys of a compacted partition
     */
    public record Range(long from, long to, boolean compacted, int sampleBits) {
        /** Creates a range with all keys. */
        public Range(long from, long to, boolean compacted) {
            this(from, to, compacted, 0);
        }

        private boolean hasKey(long hash) {
            return Long.numberOfTrailingZeros(hash) >= sampleBits;
        }

        public boolean isEmpty() {
            return from >= to;
        }
    }

    /**
     * A committed record, reduced to what the comparison needs.
     *
     * @param key the hash of the key; null for a record without one
     * @param hash the hash of offset, timestamp, key, value and headers
     */
    public record Entry(long offset, @Nullable Long key, boolean isTombstone, long hash) {

        /** Only so many characters of a header's name are compared, since a name is held in memory to be decoded. */
        private static final int MAX_NAME_CHARS = 1_000;

        public static Entry of(
                long offset, long timestamp, @Nullable ByteBuffer key, @Nullable ByteBuffer value, Header[] headers) {
            Hash all = new Hash().add(offset).add(timestamp).add(key).add(value);
            for (Header header : headers) {
                all.add(name(header.key())).add(header.value() == null ? null : ByteBuffer.wrap(header.value()));
            }
            return new Entry(offset, key == null ? null : new Hash().add(key).value(), value == null, all.value());
        }

        /** Returns the same entry for the current record of a stream, without holding the record. */
        public static Entry of(RecordStream record) throws UnreadableRecordsException {
            Hash all = new Hash().add(record.offset()).add(record.timestamp());
            Hash key = new Hash();
            int keyLength = record.key((bytes, offset, length) -> {
                all.take(bytes, offset, length);
                key.take(bytes, offset, length);
            });
            all.add(Math.max(-1, keyLength));
            int valueLength = record.value(all);
            all.add(Math.max(-1, valueLength));
            for (int left = record.headers(); left > 0; left--) {
                ByteArrayOutputStream name = new ByteArrayOutputStream();
                record.headerKey((bytes, offset, length) ->
                        name.write(bytes, offset, Math.min(length, 8 * MAX_NAME_CHARS - name.size())));
                all.add(name(name.toString(StandardCharsets.UTF_8)));
                all.add(Math.max(-1, record.headerValue(all)));
            }
            return new Entry(
                    record.offset(), keyLength < 0 ? null : key.add(keyLength).value(), valueLength < 0, all.value());
        }

        private static ByteBuffer name(String name) {
            return StandardCharsets.UTF_8.encode(name.substring(0, Math.min(name.length(), MAX_NAME_CHARS)));
        }

        /**
         * Passes on the records of whole batches, below an offset.
         *
         * @throws IllegalArgumentException when the batches are damaged
         */
        public static void forEach(ByteBuffer batches, long below, Consumer<Entry> action) {
            for (int at = batches.position(); at < batches.limit(); ) {
                BatchHeader header = BatchHeader.parse(batches, at);
                if (header.baseOffset() < below && header.recordCount() > 0) {
                    try (RecordStream records = RecordStream.open(
                            batches.slice(at, header.sizeInBytes()), header, RecordStream.Limits.NONE)) {
                        while (records.next() && records.offset() < below) {
                            action.accept(of(records));
                        }
                    } catch (UnreadableRecordsException e) {
                        throw new IllegalArgumentException(
                                "the batch at offset " + header.baseOffset() + " cannot be read: " + e.getMessage(), e);
                    }
                }
                at += header.sizeInBytes();
            }
        }
    }

    /** Two CRCs with different polynomials, which give 64 bits at the speed of the processor's instructions. */
    private static final class Hash implements Pieces {
        private final CRC32 high = new CRC32();
        private final CRC32C low = new CRC32C();

        Hash add(long number) {
            return update(ByteBuffer.allocate(Long.BYTES).putLong(0, number));
        }

        /** The length comes last, as a stream tells it. */
        Hash add(@Nullable ByteBuffer bytes) {
            return bytes == null ? add(-1) : update(bytes).add(bytes.remaining());
        }

        @Override
        public void take(byte[] bytes, int offset, int length) {
            high.update(bytes, offset, length);
            low.update(bytes, offset, length);
        }

        private Hash update(ByteBuffer bytes) {
            high.update(bytes.duplicate());
            low.update(bytes.duplicate());
            return this;
        }

        /** Mixes the bits: CRCs are linear, so in a sum the changes of two records could cancel each other. */
        long value() {
            long mixed = (high.getValue() << 32 | low.getValue()) * 0x9E3779B97F4A7C15L;
            return mixed ^ mixed >>> 32;
        }
    }

    public RecordTally(Range range) {
        this(range, Integer.MAX_VALUE);
    }

    /** Creates a tally that halves its sample whenever it has more keys. The other side must be counted in its {@link #range}. */
    public RecordTally(Range range, int maxKeys) {
        this.range = range;
        this.maxKeys = maxKeys;
    }

    /** The range with the sample that was counted. */
    public Range range() {
        return range;
    }

    /** Counts a record if it is in the range. Records must be added in the order of their offsets. */
    public void add(Entry record) {
        if (record.offset() < range.from() || record.offset() >= range.to()) {
            return;
        }
        if (range.compacted()) {
            // Compaction drops records without a key.
            if (record.key() == null || !range.hasKey(record.key())) {
                return;
            }
            Long replaced = record.isTombstone()
                    ? latestByKey.remove(record.key())
                    : latestByKey.put(record.key(), record.hash());
            if (replaced != null) {
                count--;
                checksum -= replaced;
            }
            if (record.isTombstone()) {
                return;
            }
        }
        count++;
        checksum += record.hash();
        if (latestByKey.size() > maxKeys) {
            halveSample();
        }
    }

    private void halveSample() {
        range = new Range(range.from(), range.to(), range.compacted(), range.sampleBits() + 1);
        latestByKey.keySet().removeIf(key -> !range.hasKey(key));
        count = latestByKey.size();
        checksum = latestByKey.values().stream().mapToLong(Long::longValue).sum();
    }

    public long count() {
        return count;
    }

    @Override
    public String toString() {
        String sample = range.sampleBits() > 0 ? " (of one key in " + (1L << range.sampleBits()) + ")" : "";
        return String.format(
                Locale.ROOT,
                "%,d%s with checksum %016x",
                count,
                range.compacted() ? " latest by key" + sample : "",
                checksum);
    }
}
