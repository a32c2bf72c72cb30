package io.barnabas.log.rules;

/**
 * A partition's settings, resolved from topic overrides and node defaults. The names in braces are Kafka's.
 *
 * @param maxMessageBytes largest batch taken, in bytes ({@code max.message.bytes})
 * @param maxRecordBytes largest record that a compressed batch may decompress to ({@code max.decompressed.message.bytes})
 * @param minInsyncReplicas how many replicas must have a batch before acks=all is answered, when that is more than a
 *     majority ({@code min.insync.replicas})
 * @param segments how the log is divided into segments
 * @param retention how old records are deleted by age and size
 * @param compaction how superseded records are removed
 * @param timestamps which timestamps records get, and which are accepted
 * @param compression how batches are compressed when they are stored
 * @param tiering whether the log is uploaded to an object store, and what stays on the disks then
 * @param isCopy whether the log takes batches of another log, at the offsets that they have there, and none of producers
 * @param holdsDeletions whether retention, compaction and the removal of objects wait; a requested trim does not
 */
public record LogConfig(
        int maxMessageBytes,
        int maxRecordBytes,
        int minInsyncReplicas,
        Segments segments,
        Retention retention,
        Compaction compaction,
        Timestamps timestamps,
        Compression compression,
        Tiering tiering,
        boolean isCopy,
        boolean holdsDeletions) {

    /** Kafka's defaults. */
    public static final LogConfig DEFAULT = new LogConfig(
            1_048_588,
            Integer.MAX_VALUE - 8,
            1,
            Segments.DEFAULT,
            Retention.DEFAULT,
            Compaction.DEFAULT,
            Timestamps.DEFAULT,
            Compression.DEFAULT,
            Tiering.OFF,
            false,
            false);

    public LogConfig {
        if (maxMessageBytes <= 0 || maxRecordBytes <= 0 || minInsyncReplicas <= 0) {
            throw new IllegalArgumentException("a log's largest batch and record and fewest replicas must be positive");
        }
    }

    /** Returns these settings with another {@code max.message.bytes}. */
    public LogConfig withMaxMessageBytes(int bytes) {
        return new LogConfig(
                bytes,
                maxRecordBytes,
                minInsyncReplicas,
                segments,
                retention,
                compaction,
                timestamps,
                compression,
                tiering,
                isCopy,
                holdsDeletions);
    }

    /** Returns these settings with another limit of an decompressed record. */
    public LogConfig withMaxRecordBytes(int bytes) {
        return new LogConfig(
                maxMessageBytes,
                bytes,
                minInsyncReplicas,
                segments,
                retention,
                compaction,
                timestamps,
                compression,
                tiering,
                isCopy,
                holdsDeletions);
    }

    /** Returns these settings with another {@code min.insync.replicas}. */
    public LogConfig withMinInsyncReplicas(int replicas) {
        return new LogConfig(
                maxMessageBytes,
                maxRecordBytes,
                replicas,
                segments,
                retention,
                compaction,
                timestamps,
                compression,
                tiering,
                isCopy,
                holdsDeletions);
    }

    /** Returns these settings with other segments. */
    public LogConfig with(Segments other) {
        return new LogConfig(
                maxMessageBytes,
                maxRecordBytes,
                minInsyncReplicas,
                other,
                retention,
                compaction,
                timestamps,
                compression,
                tiering,
                isCopy,
                holdsDeletions);
    }

    /** Returns these settings with another retention. */
    public LogConfig with(Retention other) {
        return new LogConfig(
                maxMessageBytes,
                maxRecordBytes,
                minInsyncReplicas,
                segments,
                other,
                compaction,
                timestamps,
                compression,
                tiering,
                isCopy,
                holdsDeletions);
    }

    /** Returns these settings with another compaction. */
    public LogConfig with(Compaction other) {
        return new LogConfig(
                maxMessageBytes,
                maxRecordBytes,
                minInsyncReplicas,
                segments,
                retention,
                other,
                timestamps,
                compression,
                tiering,
                isCopy,
                holdsDeletions);
    }

    /** Returns these settings with other timestamps. */
    public LogConfig with(Timestamps other) {
        return new LogConfig(
                maxMessageBytes,
                maxRecordBytes,
                minInsyncReplicas,
                segments,
                retention,
                compaction,
                other,
                compression,
                tiering,
                isCopy,
                holdsDeletions);
    }

    /** Returns these settings with another compression. */
    public LogConfig with(Compression other) {
        return new LogConfig(
                maxMessageBytes,
                maxRecordBytes,
                minInsyncReplicas,
                segments,
                retention,
                compaction,
                timestamps,
                other,
                tiering,
                isCopy,
                holdsDeletions);
    }

    /** Returns these settings with another tiering. */
    public LogConfig with(Tiering other) {
        return new LogConfig(
                maxMessageBytes,
                maxRecordBytes,
                minInsyncReplicas,
                segments,
                retention,
                compaction,
                timestamps,
                compression,
                other,
                isCopy,
                holdsDeletions);
    }

    /** Returns these settings for a log that is a copy of another. */
    public LogConfig ofCopy() {
        return new LogConfig(
                maxMessageBytes,
                maxRecordBytes,
                minInsyncReplicas,
                segments,
                retention,
                compaction,
                timestamps,
                compression,
                tiering,
                true,
                holdsDeletions);
    }

    /** Returns these settings with or without a hold on deletions. */
    public LogConfig holdingDeletions(boolean holds) {
        return new LogConfig(
                maxMessageBytes,
                maxRecordBytes,
                minInsyncReplicas,
                segments,
                retention,
                compaction,
                timestamps,
                compression,
                tiering,
                isCopy,
                holds);
    }

    /**
     * How the log is divided into segments.
     *
     * @param bytes a segment is rolled before it grows past this ({@code segment.bytes})
     * @param ms a segment is rolled when its first batch is older than this ({@code segment.ms})
     * @param indexIntervalBytes bytes of log between two index entries ({@code index.interval.bytes})
     * @param keyFilters whether segments get filters for a search by key or header ({@code key.filter.enable})
     */
    public record Segments(int bytes, long ms, int indexIntervalBytes, boolean keyFilters) {

        /** Kafka's defaults. */
        public static final Segments DEFAULT = new Segments(1 << 30, 604_800_000L, 4096);

        public Segments {
            if (bytes <= 0 || ms <= 0 || indexIntervalBytes < 0) {
                throw new IllegalArgumentException("sizes and times of a log must be positive");
            }
        }

        /** Creates the settings of segments without key filters. */
        public Segments(int bytes, long ms, int indexIntervalBytes) {
            this(bytes, ms, indexIntervalBytes, false);
        }
    }

    /**
     * How old records are deleted by age and size.
     *
     * @param enabled whether {@code cleanup.policy} names delete
     * @param ms age of a segment's newest record after which the segment may be deleted, -1 for never ({@code retention.ms})
     * @param bytes size of the log above which its oldest segments may be deleted, -1 for none ({@code retention.bytes})
     */
    public record Retention(boolean enabled, long ms, long bytes) {

        /** Kafka's defaults: a week, any size. */
        public static final Retention DEFAULT = new Retention(true, 604_800_000L, -1);
    }

    /**
     * Whether the log is uploaded to an object store, and what stays on the disks then.
     *
     * @param directory the topic's directory in the store, ending with {@code /}; empty when the topic is not tiered
     * @param uploads whether new records are uploaded (not {@code remote.log.copy.disable})
     * @param localMs age after which an uploaded segment leaves the disks, -1 for never ({@code local.retention.ms})
     * @param localBytes size above which uploaded segments leave the disks, -1 for none ({@code local.retention.bytes})
     * @param isUrgent whether records are uploaded at once, without waiting for {@code storage.backup.interval.ms}
     * @param needsRepair whether the partition was recovered, and must take missing records from the store before it serves
     */
    public record Tiering(
            String directory, boolean uploads, long localMs, long localBytes, boolean isUrgent, boolean needsRepair) {
        /** All records stay on the disks alone. */
        public static final Tiering OFF = new Tiering("", false, -1, -1);

        public Tiering(String directory, boolean uploads, long localMs, long localBytes) {
            this(directory, uploads, localMs, localBytes, false, false);
        }

        public boolean isEnabled() {
            return !directory.isEmpty();
        }

        /** Returns these settings for a partition that was recovered; a log that is not tiered has nothing to take back. */
        public Tiering needingRepair() {
            return new Tiering(directory, uploads, localMs, localBytes, isUrgent, isEnabled());
        }
    }

    /**
     * How superseded records are removed.
     *
     * @param enabled whether {@code cleanup.policy} names compact
     * @param deleteRetentionMs how long a tombstone stays after it was first cleaned ({@code delete.retention.ms})
     * @param minLagMs age below which a record stays ({@code min.compaction.lag.ms})
     * @param maxLagMs age of a record by which it must have been cleaned ({@code max.compaction.lag.ms})
     * @param minDirtyRatio share of the log not cleaned yet that makes it due ({@code min.cleanable.dirty.ratio})
     */
    public record Compaction(
            boolean enabled, long deleteRetentionMs, long minLagMs, long maxLagMs, double minDirtyRatio) {

        /** Kafka's defaults: off. */
        public static final Compaction DEFAULT = new Compaction(false, 86_400_000L, 0, Long.MAX_VALUE, 0.5);
    }

    /**
     * Which timestamps records get, and which are accepted.
     *
     * @param logAppendTime whether records get the leader's time ({@code message.timestamp.type=LogAppendTime})
     * @param beforeMaxMs how far a record's time may lie behind the leader's ({@code message.timestamp.before.max.ms})
     * @param afterMaxMs how far a record's time may lie ahead of the leader's ({@code message.timestamp.after.max.ms})
     */
    public record Timestamps(boolean logAppendTime, long beforeMaxMs, long afterMaxMs) {

        /** Kafka's defaults: the client's time, at most an hour ahead. */
        public static final Timestamps DEFAULT = new Timestamps(false, Long.MAX_VALUE, 3_600_000L);
    }

    /**
     * How batches are compressed when they are stored.
     *
     * @param type {@code producer} to keep the producer's codec, {@code uncompressed}, or a codec ({@code compression.type})
     * @param gzipLevel {@code compression.gzip.level}
     * @param lz4Level {@code compression.lz4.level}
     * @param zstdLevel {@code compression.zstd.level}
     */
    public record Compression(String type, int gzipLevel, int lz4Level, int zstdLevel) {

        /** The type that keeps the producer's codec. */
        public static final String AS_SENT = "producer";

        /** The type that stores all batches uncompressed. */
        public static final String UNCOMPRESSED = "uncompressed";

        /** Kafka's defaults: the producer's codec is kept. */
        public static final Compression DEFAULT = new Compression(AS_SENT, -1, 9, 3);
    }
}
