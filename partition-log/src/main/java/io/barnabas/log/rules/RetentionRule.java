package io.barnabas.log.rules;

import java.util.List;

/**
 * Decides which segments a log may delete, by Kafka's rules of {@code retention.ms} and {@code retention.bytes}: whole
 * segments only, the oldest first, none that reaches above the high watermark.
 *
 * @param ms age of a segment's newest record after which the segment is deleted, -1 for never
 * @param bytes segments are deleted as long as the rest is at least this large, -1 for no limit
 */
public record RetentionRule(long ms, long bytes) {

    /**
     * Returns the log start offset by these rules.
     *
     * @param segments all segments, oldest first
     * @param logStartOffset the current log start offset
     * @param nowMs the time of day
     * @return the new log start offset, {@code logStartOffset} when no segment may be deleted
     */
    public long startAfter(List<SegmentFacts> segments, long logStartOffset, long highWatermark, long nowMs) {
        long byAge = byAge(segments, highWatermark, nowMs);
        long bySize = bySize(segments, highWatermark);
        return Math.max(logStartOffset, Math.max(byAge, bySize));
    }

    private long byAge(List<SegmentFacts> segments, long highWatermark, long nowMs) {
        long start = 0;
        if (ms < 0) {
            return start;
        }
        for (SegmentFacts segment : segments) {
            if (segment.sizeInBytes() == 0
                    || segment.nextOffset() > highWatermark
                    || nowMs - segment.newestMs() <= ms) {
                break;
            }
            start = segment.nextOffset();
        }
        return start;
    }

    /**
     * Applies {@code retention.bytes}. The newest segment stays: a log that is too large for its limit still takes appends.
     */
    private long bySize(List<SegmentFacts> segments, long highWatermark) {
        long start = 0;
        if (bytes < 0) {
            return start;
        }
        long excess = segments.stream().mapToLong(SegmentFacts::sizeInBytes).sum() - bytes;
        for (SegmentFacts segment : segments.subList(0, segments.size() - 1)) {
            excess -= segment.sizeInBytes();
            if (excess < 0 || segment.nextOffset() > highWatermark) {
                break;
            }
            start = segment.nextOffset();
        }
        return start;
    }
}
