package io.barnabas.log.segment;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.rules.LogConfig;

/**
 * Settings for dividing a log into segments.
 *
 * @param segmentBytes a segment is rolled before it grows past this; a larger batch gets a segment of its own
 * @param segmentMs a segment is rolled when its first append is older than this, or its records {@linkplain #spansTooLong
 *     span} more
 * @param retentionMs the age at which records are deleted, -1 for never
 * @param indexIntervalBytes bytes of log between two index entries
 * @param decompression memory for decompressing batches whose headers lack a reliable timestamp
 */
public record SegmentLogConfig(
        int segmentBytes, long segmentMs, long retentionMs, int indexIntervalBytes, DecompressionBudget decompression) {

    public SegmentLogConfig {
        if (segmentBytes <= 0 || segmentMs <= 0 || indexIntervalBytes < 0) {
            throw new IllegalArgumentException("sizes and times of a log must be positive");
        }
    }

    /** Creates the settings of a log whose records do not expire. */
    public SegmentLogConfig(
            int segmentBytes, long segmentMs, int indexIntervalBytes, DecompressionBudget decompression) {
        this(segmentBytes, segmentMs, -1, indexIntervalBytes, decompression);
    }

    /**
     * Whether a batch needs a new segment because it would keep much older records from being deleted. One that has expired
     * itself keeps none, and times to come count as now: so neither a backfill of many years nor a client with wild timestamps
     * makes more segments than the retention time holds.
     *
     * @param firstMs the timestamp of the segment's first batch, -1 when it has none
     */
    boolean spansTooLong(long firstMs, long batchMs, long nowMs) {
        return retentionMs >= 0
                && firstMs >= 0
                && batchMs >= Math.max(firstMs, nowMs - retentionMs)
                && Math.min(batchMs, nowMs) - firstMs > segmentMs;
    }

    /**
     * Whether records without a timestamp need a new segment. They would keep the older records
     * beside them from expiring. A hundredth of the retention time is tolerated, which limits the number of segments.
     *
     * @param maxTimestamp the largest timestamp in the segment, -1 when it has none
     */
    boolean isTooOldForUntimed(long maxTimestamp, long firstAppendMs, long nowMs) {
        return retentionMs >= 0
                && maxTimestamp >= 0
                && nowMs - Math.max(maxTimestamp, firstAppendMs) > retentionMs / 100;
    }

    /** Returns the part of a partition's settings that concerns its segments, with the memory that its node provides. */
    public static SegmentLogConfig of(LogConfig config, DecompressionBudget decompression) {
        LogConfig.Segments segments = config.segments();
        // A record can only be compacted once its segment is closed (KIP-354).
        long ms = config.compaction().enabled()
                ? Math.min(segments.ms(), Math.max(1, config.compaction().maxLagMs()))
                : segments.ms();
        return new SegmentLogConfig(
                segments.bytes(),
                ms,
                config.retention().enabled() ? config.retention().ms() : -1,
                segments.indexIntervalBytes(),
                decompression);
    }
}
