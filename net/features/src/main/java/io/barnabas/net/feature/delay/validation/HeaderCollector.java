package io.barnabas.net.feature.delay.validation;

import io.barnabas.log.rules.Pieces;
import io.barnabas.net.common.schedule.ScheduleHeaders;
import io.barnabas.net.feature.schema.OtherHeaders;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Collects the scheduling headers of one record in bounded memory: what it cuts off is invalid in any case. */
final class HeaderCollector implements OtherHeaders {

    private static final byte[] PREFIX = ScheduleHeaders.PREFIX.getBytes(StandardCharsets.US_ASCII);
    private static final int MAX_NAME_BYTES = 64;

    /** More than a valid request has. */
    private static final int MAX_HEADERS = 4;

    private final Beginning name = new Beginning(MAX_NAME_BYTES);
    private final List<Header> headers = new ArrayList<>();
    private int count;

    /** The first bytes of a field. */
    private static final class Beginning implements Pieces {
        final ByteBuffer bytes;

        Beginning(int size) {
            this.bytes = ByteBuffer.allocate(size);
        }

        @Override
        public void take(byte[] piece, int offset, int length) {
            bytes.put(piece, offset, Math.min(length, bytes.remaining()));
        }

        byte[] toArray() {
            return Arrays.copyOf(bytes.array(), bytes.position());
        }
    }

    private record Collected(String key, Beginning beginning) implements Header {
        @Override
        public byte[] value() {
            return beginning.toArray();
        }
    }

    void clear() {
        headers.clear();
        count = 0;
    }

    /** The number of all headers of the record. */
    int count() {
        return count;
    }

    List<Header> headers() {
        return headers;
    }

    @Override
    public Pieces name() {
        count++;
        name.bytes.clear();
        return name;
    }

    @Override
    public @Nullable Pieces value() {
        if (headers.size() == MAX_HEADERS
                || name.bytes.position() < PREFIX.length
                || !Arrays.equals(name.bytes.array(), 0, PREFIX.length, PREFIX, 0, PREFIX.length)) {
            return null;
        }
        Beginning value = new Beginning(ScheduleHeaders.MAX_VALUE_BYTES + 1);
        headers.add(new Collected(new String(name.toArray(), StandardCharsets.UTF_8), value));
        return value;
    }

    /** A cancellation is never delivered, and some clients cannot send it without a value. */
    @Override
    public boolean needsSchemas() {
        return headers.isEmpty() || !headers.getFirst().key().equals(ScheduleHeaders.CANCEL);
    }
}
