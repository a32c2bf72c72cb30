package io.barnabas.net.admin.message.find;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A record that a search has found.
 *
 * @param cut whether the record is too large for an answer, so that only the beginning of its parts is here
 */
@SuppressWarnings("ArrayRecordComponent")
public record Match(
        int partition,
        long offset,
        long timestamp,
        int leaderEpoch,
        byte @Nullable [] key,
        byte @Nullable [] value,
        List<Header> headers,
        boolean cut) {

    /** The bytes that a record or a header counts for besides its content. */
    private static final int OVERHEAD = 64;

    /** A header of a record, or one that a search asks for. */
    @SuppressWarnings("ArrayRecordComponent")
    public record Header(String name, byte @Nullable [] value) {
        // A compact constructor would hide the annotation from other modules.
        public Header(String name, byte @Nullable [] value) {
            this.name = Objects.requireNonNull(name, "a header has no name");
            this.value = value;
        }

        public long size() {
            return OVERHEAD + name.length() + length(value);
        }
    }

    /** Returns the approximate size in memory. */
    public long size() {
        return OVERHEAD
                + length(key)
                + length(value)
                + headers.stream().mapToLong(Header::size).sum();
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
