package io.barnabas.log.rules;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The records of one replica in a range of offsets, as a {@code read_committed} consumer gets them. It does not depend on
 * batches, compression, segments or transaction markers, which compaction changes.
 *
 * @param state the replica's state after the records were read
 * @param nextOffset the end of the range, which is below the requested one if the page was full
 * @param digest the sum of the records' content hashes
 * @param packed the {@link #fingerprints}; empty if only the digest was requested
 * @param preview the first record, if it was requested and exists
 */
public record DigestPage(
        State state,
        long nextOffset,
        long digest,
        ByteBuffer packed,
        @Nullable Preview preview) {

    /** The contents of a page. */
    public enum Detail {
        DIGEST,
        FINGERPRINTS,
        PREVIEW
    }

    /** A request for a page. Offsets below the start of the replica's local log count as empty. */
    public record Query(long fromOffset, long toOffset, Detail detail) {
        /** Asks only for the state. */
        public static final Query STATE = new Query(0, 0, Detail.DIGEST);
    }

    /**
     * The state of a replica at one moment.
     *
     * @param logId changes when the log is truncated, replaced or opened again
     * @param generation the generation of the partition's members
     * @param startOffset the start of the local log
     * @param writtenOffset the end of the segments, which may be below the high watermark for a moment
     * @param isCompacted whether the log is compacted, or is known to have been
     */
    public record State(
            long logId,
            long generation,
            long startOffset,
            long lastStableOffset,
            long highWatermark,
            long writtenOffset,
            boolean knowsHighWatermark,
            boolean isCompacted) {}

    /** The first bytes of a record's key and value. */
    public record Preview(
            @Nullable ByteBuffer key, @Nullable ByteBuffer value) {}

    /**
     * The hashes of a record.
     *
     * @param key the hash of the key; {@link #NONE} without a key
     * @param content the hash of the offset, timestamp, key, value and headers; {@link #NONE} for an aborted record
     */
    public record Fingerprint(long offset, long key, long content, boolean hasValue) {
        public static final long NONE = 0;
        private static final int BYTES = 3 * Long.BYTES + 1;

        public boolean isAborted() {
            return content == NONE;
        }
    }

    public static ByteBuffer pack(List<Fingerprint> records) {
        ByteBuffer bytes = ByteBuffer.allocate(records.size() * Fingerprint.BYTES);
        for (Fingerprint record : records) {
            bytes.putLong(record.offset()).putLong(record.key()).putLong(record.content());
            bytes.put((byte) (record.hasValue() ? 1 : 0));
        }
        return bytes.flip();
    }

    /** Returns the records in the order of their offsets, including aborted ones. */
    public List<Fingerprint> fingerprints() {
        List<Fingerprint> records = new ArrayList<>();
        for (ByteBuffer bytes = packed.duplicate(); bytes.hasRemaining(); ) {
            records.add(new Fingerprint(bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.get() != 0));
        }
        return records;
    }
}
