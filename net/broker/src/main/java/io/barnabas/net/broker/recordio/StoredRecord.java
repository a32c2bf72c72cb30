package io.barnabas.net.broker.recordio;

import static java.util.Objects.requireNonNull;

import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** A whole record of a log, in memory. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record StoredRecord(
        long offset, long timestampMs, byte @Nullable [] key, byte @Nullable [] value, List<Header> headers) {

    /** A header can take two bytes in the log, but up to this many in memory. */
    public static final int HEADER_BYTES = 256;

    /** Copies the current record of a stream; empty when its bytes or its headers would take more than {@code maxBytes}. */
    public static Optional<StoredRecord> copy(RecordStream record, int maxBytes) throws UnreadableRecordsException {
        if (record.length() > maxBytes) {
            return Optional.empty();
        }
        // The length is only a claim until the bytes have arrived.
        ByteArrayOutputStream field = new ByteArrayOutputStream(Math.min(record.length(), 1 << 20));
        byte[] key = take(field, record.key(field::write));
        byte[] value = take(field, record.value(field::write));
        int count = record.headers();
        if (count > maxBytes / HEADER_BYTES) {
            return Optional.empty();
        }
        List<Header> headers = new ArrayList<>();
        while (headers.size() < count) {
            String name = Utils.utf8(requireNonNull(take(field, record.headerKey(field::write))));
            headers.add(new RecordHeader(name, take(field, record.headerValue(field::write))));
        }
        return Optional.of(new StoredRecord(record.offset(), record.timestamp(), key, value, headers));
    }

    private static byte @Nullable [] take(ByteArrayOutputStream field, int length) {
        byte[] bytes = length < 0 ? null : field.toByteArray();
        field.reset();
        return bytes;
    }
}
