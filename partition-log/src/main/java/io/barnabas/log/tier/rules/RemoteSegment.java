package io.barnabas.log.tier.rules;

import io.barnabas.log.rules.SegmentFacts;

/**
 * A segment in the object store, as the manifest lists it.
 *
 * @param fromOffset the first offset that is read from this object
 * @param toOffset the offset after the last one; the two are those of the name unless the manifest was repaired or truncated
 * @param recordBytes bytes of the batches, with which the object begins
 * @param filterBytes bytes of the shards of its key filters, which follow the batches
 * @param indexBytes bytes of the {@link RemoteIndex}, with which the object ends
 * @param maxTimestamp the largest timestamp of its records, -1 when there is none
 * @param expiredMs when its records left the log, 0 while they are in it
 */
public record RemoteSegment(
        SegmentName name,
        long fromOffset,
        long toOffset,
        int recordBytes,
        int filterBytes,
        int indexBytes,
        long maxTimestamp,
        long expiredMs) {
    /** Describes a segment without key filters. */
    public RemoteSegment(
            SegmentName name,
            long fromOffset,
            long toOffset,
            int recordBytes,
            int indexBytes,
            long maxTimestamp,
            long expiredMs) {
        this(name, fromOffset, toOffset, recordBytes, 0, indexBytes, maxTimestamp, expiredMs);
    }

    /** Returns this segment for a part of its offsets. */
    public RemoteSegment within(long from, long to) {
        return new RemoteSegment(
                name,
                Math.max(from, fromOffset),
                Math.min(to, toOffset),
                recordBytes,
                filterBytes,
                indexBytes,
                maxTimestamp,
                expiredMs);
    }

    /** Returns why offsets cannot be read if a batch of the object spans {@link #toOffset}. */
    public String foreignBatchProblem(long offset) {
        return "the object " + name + " has records of another copy of this log, such as a clone's, at offsets "
                + offset + " to " + (toOffset - 1);
    }

    /** See {@link SegmentName#isPlaceholder}. */
    public boolean isPlaceholder() {
        return name.isPlaceholder();
    }

    /** The size of the whole object. */
    public long objectBytes() {
        return (long) recordBytes + filterBytes + indexBytes;
    }

    RemoteSegment expiredAt(long nowMs) {
        return new RemoteSegment(name, fromOffset, toOffset, recordBytes, filterBytes, indexBytes, maxTimestamp, nowMs);
    }

    /** The facts by which retention and compaction decide. */
    public SegmentFacts facts() {
        long newestMs = maxTimestamp < 0 ? name.uploadedMs() : maxTimestamp;
        return new SegmentFacts(fromOffset, toOffset, recordBytes, newestMs, Math.min(newestMs, name.uploadedMs()));
    }
}
