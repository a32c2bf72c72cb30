package io.barnabas.net.feature.copy.link.reverse.rules;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/** A committed record. Two records are equal if they have the same offset and the same content. */
public record LogRecord(
        long offset,
        long timestamp,
        @Nullable ByteBuffer key,
        @Nullable ByteBuffer value,
        List<Header> headers) {

    /** The header of a saved record that has its original partition, as decimal text. */
    public static final String PARTITION_HEADER = "lost.partition";

    /** The header of a saved record that has its original offset, as decimal text. */
    public static final String OFFSET_HEADER = "lost.offset";

    /** More than the bytes that the format adds to a record, or to a header. */
    private static final int OVERHEAD = 32;

    /** Returns this record as it is saved at an offset of the lost topic. */
    public LogRecord savedAt(long lostOffset, int partition) {
        List<Header> all = new ArrayList<>(headers);
        all.add(header(PARTITION_HEADER, partition));
        all.add(header(OFFSET_HEADER, offset));
        return new LogRecord(lostOffset, timestamp, key, value, all);
    }

    private static Header header(String name, long number) {
        return new RecordHeader(name, Long.toString(number).getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns the original of a saved record; empty if this is not a saved record. */
    public Optional<LogRecord> original() {
        if (headers.size() < 2
                || !headers.getLast().key().equals(OFFSET_HEADER)
                || headers.getLast().value() == null) {
            return Optional.empty();
        }
        try {
            long original = Long.parseLong(new String(headers.getLast().value(), StandardCharsets.US_ASCII));
            return Optional.of(new LogRecord(original, timestamp, key, value, headers.subList(0, headers.size() - 2)));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** Returns the approximate size in an uncompressed batch. */
    public long bytes() {
        long bytes = OVERHEAD + (key == null ? 0L : key.remaining()) + (value == null ? 0L : value.remaining());
        for (Header header : headers) {
            bytes += OVERHEAD + header.key().length() + (header.value() == null ? 0L : header.value().length);
        }
        return bytes;
    }
}
