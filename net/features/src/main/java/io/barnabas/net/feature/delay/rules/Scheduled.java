package io.barnabas.net.feature.delay.rules;

import io.barnabas.net.broker.recordio.StoredRecord;
import io.barnabas.net.common.schedule.ScheduleHeaders;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * A record that waits for its delivery.
 *
 * @param id the offset at which the producer's record was stored; it stays when the record is carried forward
 * @param attemptMs the time of the next attempt: the due time, unless the topic has refused the record
 * @param refusal the reason for which the topic has last refused the record; empty if it never has
 * @param headers the producer's headers without those that schedule
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Scheduled(
        long id,
        long appendMs,
        long dueMs,
        long attemptMs,
        String refusal,
        byte @Nullable [] key,
        byte @Nullable [] value,
        List<Header> headers) {

    /** The memory that the objects of a header take. */
    private static final int HEADER_OVERHEAD = 100;

    static Scheduled of(StoredRecord entry, long dueMs) {
        List<Header> headers = new ArrayList<>(entry.headers());
        headers.removeIf(header ->
                header.key().startsWith(ScheduleHeaders.PREFIX) || header.key().equals(RecordOrigin.HEADER));
        return new Scheduled(
                entry.offset(), entry.timestampMs(), dueMs, dueMs, "", entry.key(), entry.value(), headers);
    }

    public DeliveryPosition place() {
        return new DeliveryPosition(attemptMs, id);
    }

    public RecordOrigin origin() {
        return new RecordOrigin(id, appendMs);
    }

    public boolean isRefused() {
        return !refusal.isEmpty();
    }

    /** Returns the partition that Java's default partitioner gives the key; records without a key take turns. */
    int partition(int partitions) {
        return key == null ? (int) (id % partitions) : Utils.toPositive(Utils.murmur2(key)) % partitions;
    }

    Scheduled refused(String reason, long retryMs) {
        return new Scheduled(id, appendMs, dueMs, retryMs, reason, key, value, headers);
    }

    /** The number of bytes that {@link #write} writes. */
    int size() {
        int size = 4 * Long.BYTES + Fields.size(refusal) + Fields.size(key) + Fields.size(value) + Integer.BYTES;
        for (Header header : headers) {
            size += Fields.size(header.key()) + Fields.size(header.value());
        }
        return size;
    }

    /** The number of bytes that the record takes in the heap, roughly. */
    long memory() {
        return size() + (long) HEADER_OVERHEAD * headers.size();
    }

    ByteBuffer write(ByteBuffer out) {
        out.putLong(id).putLong(appendMs).putLong(dueMs).putLong(attemptMs);
        Fields.put(out, refusal);
        Fields.put(out, key);
        Fields.put(out, value);
        out.putInt(headers.size());
        for (Header header : headers) {
            Fields.put(out, header.key());
            Fields.put(out, header.value());
        }
        return out;
    }

    static Scheduled read(ByteBuffer in) {
        return new Scheduled(
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                Fields.text(in),
                Fields.bytes(in),
                Fields.bytes(in),
                readHeaders(in));
    }

    private static List<Header> readHeaders(ByteBuffer in) {
        List<Header> headers = new ArrayList<>();
        for (int left = in.getInt(); left > 0; left--) {
            headers.add(new RecordHeader(Fields.text(in), Fields.bytes(in)));
        }
        return headers;
    }
}
