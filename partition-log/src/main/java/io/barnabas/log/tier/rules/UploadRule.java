package io.barnabas.log.tier.rules;

import io.barnabas.log.rules.OffsetRange;
import java.util.List;
import java.util.Optional;

/**
 * Decides which offsets a leader uploads next. A remote segment is a local one, or a part of it. Records of an open segment
 * go up at intervals, so that the store is a backup. Those small objects are merged by uploading their records again while
 * they are local: when eight have gathered of a size, and when the local segment closes.
 */
public final class UploadRule {
    /** The size of the largest remote segment, but for its last batch. One request uploads it. */
    public static final int MAX_BYTES = 128 << 20;

    private static final int GROWTH = 8;

    private UploadRule() {}

    /**
     * The local records that follow the manifest's end, within one segment.
     *
     * @param floorOffset the first offset that may be uploaded again: in this segment, local, and not compacted
     * @param toOffset the end of the segment, or the last stable offset if that is lower
     * @param bytes bytes from the manifest's end to the end of the segment
     * @param closes whether {@code toOffset} is the end of a closed segment
     */
    public record Tail(long floorOffset, long toOffset, long bytes, boolean closes) {}

    /**
     * Returns the offsets to upload, of which the uploader takes at most {@link #MAX_BYTES}; empty when nothing is due.
     *
     * @param intervalMs the longest time between two uploads while there are new records
     */
    public static Optional<OffsetRange> next(Manifest manifest, Tail tail, long intervalMs, long nowMs) {
        List<RemoteSegment> live = manifest.live();
        // The clock of an earlier leader may have been ahead.
        boolean isLate =
                live.isEmpty() || Math.abs(nowMs - live.getLast().name().uploadedMs()) >= intervalMs;
        if (tail.toOffset() <= manifest.endOffset() || !(isLate || tail.closes() || tail.bytes() >= MAX_BYTES)) {
            return Optional.empty();
        }
        long from = manifest.endOffset();
        long reached = from;
        long total = tail.bytes();
        long largest = 0;
        for (RemoteSegment before : live.reversed()) {
            total += before.recordBytes();
            largest = Math.max(largest, before.recordBytes());
            if (before.toOffset() != reached || before.fromOffset() < tail.floorOffset() || total > MAX_BYTES) {
                break;
            }
            reached = before.fromOffset();
            if (largest * GROWTH <= (tail.closes() ? MAX_BYTES : total)) {
                from = reached;
            }
        }
        return Optional.of(new OffsetRange(from, tail.toOffset()));
    }
}
