package io.barnabas.net.common.config;

import static io.barnabas.net.common.config.ValueType.bool;
import static io.barnabas.net.common.config.ValueType.decimal;
import static io.barnabas.net.common.config.ValueType.integer;
import static io.barnabas.net.common.config.ValueType.items;
import static io.barnabas.net.common.config.ValueType.longInteger;
import static io.barnabas.net.common.config.ValueType.oneOf;
import static io.barnabas.net.common.config.ValueType.text;

import io.barnabas.log.rules.LogConfig;
import io.barnabas.metadata.rules.DeletionProtection;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.SchemasTopic;
import io.barnabas.net.common.text.Spelling;
import io.barnabas.net.schema.format.typed.JsonTypes;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The settings of topics, those of Kafka 4.4, and the settings of {@code node.properties} that are their defaults. Some only
 * concern the way Kafka handles its files; they are accepted, because tools and frameworks set them.
 */
public final class TopicConfigs {

    /** The largest batch that topics can have on every node. */
    static final int ANY_NODE_TAKES = 16 << 20;

    /** The largest batch that the Raft transport carries. */
    public static final int RAFT_TAKES = 256 << 20;

    /** More than the headers that a node adds to a record that it stores again. */
    static final int NOTE_BYTES = 4 << 10;

    /** The local retention that stands for the retention of the whole log. */
    private static final long AS_WHOLE = -2;

    private static final Set<String> POLICIES = Set.of("compact", "delete");
    private static final String ROLL =
            "Age at which a segment is rolled. The age is measured by the clock, or by record timestamps if retention.ms will delete the records.";
    private static final String DELETE = "Time for which a segment is kept, measured from its newest record.";
    static final String NO_EFFECT = "Accepted for compatibility, but has no effect: ";

    static final SettingTable DEFAULTS = new SettingTable("Topic defaults", "");

    private static final SettingTable TOPIC = new SettingTable("topic", "");

    public static final Setting<Integer> MESSAGE_MAX_BYTES =
            DEFAULTS.add("message.max.bytes", integer(1, RAFT_TAKES), 1_048_588, """
            Maximum size of a record batch as it is stored, after compression. A topic can allow up to 16 MB, or up
            to the node's message.max.bytes if that is greater.""");
    private static final Setting<Integer> MAX_MESSAGE_BYTES = TOPIC.overriding(MESSAGE_MAX_BYTES, "max.message.bytes");
    private static final Setting<Integer> MAX_DECOMPRESSED_MESSAGE_BYTES = both(
            "max.decompressed.message.bytes",
            "max.decompressed.message.bytes",
            integer(1, Integer.MAX_VALUE - 8),
            Integer.MAX_VALUE - 8,
            """
            Maximum size of a record in a compressed batch, after decompression.""");
    public static final Setting<Integer> MIN_INSYNC_REPLICAS =
            both("min.insync.replicas", "min.insync.replicas", integer(1), 2, """
            Minimum number of replicas that must have a record before a write with acks=all is acknowledged. A
            partition with fewer replicas needs all of them. A majority of the ISR is always required, even if this
            value is lower. Kafka's default is 1.""");

    private static final Setting<Integer> SEGMENT_BYTES =
            both("segment.bytes", "log.segment.bytes", integer(1 << 20), 1 << 30, """
            Maximum size of a segment file. A new segment is started before the file would exceed this size.""");
    private static final Setting<Integer> INTERNAL_SEGMENT_BYTES =
            TOPIC.add("internal.segment.bytes", integer(1).orMinusOne(" for segment.bytes,"), -1, """
            Overrides segment.bytes and can be smaller than 1 MB, for testing retention and compaction. It is shown
            only for topics that set it.""");
    private static final Setting<Long> SEGMENT_MS = TOPIC.overriding(
            List.of(
                    DEFAULTS.optional(
                            "log.roll.ms", longInteger(1), "604800000", ROLL + " If not set, log.roll.hours applies."),
                    DEFAULTS.add("log.roll.hours", integer(1), 168, "The same as log.roll.ms, in hours.")),
            "segment.ms",
            longInteger(1),
            ROLL);
    private static final Setting<Integer> INDEX_INTERVAL_BYTES =
            both("index.interval.bytes", "log.index.interval.bytes", integer(0), 4096, """
            Minimum number of bytes between two entries in the offset and time index. For batches of 4 KB or more,
            the interval is at least 64 KB.""");

    private static final Setting<List<String>> LOG_CLEANUP_POLICY =
            DEFAULTS.add("log.cleanup.policy", policies(POLICIES::containsAll), "delete", """
            How old records are removed. With 'delete', segments are deleted according to retention.ms and
            retention.bytes. With 'compact', the latest record of each key is kept. You can combine both policies. If
            empty, all records are kept.""");
    private static final Setting<List<String>> CLEANUP_POLICY = TOPIC.overriding(
            List.of(LOG_CLEANUP_POLICY),
            "cleanup.policy",
            policies(items -> POLICIES.containsAll(items) && Set.copyOf(items).size() == items.size()),
            LOG_CLEANUP_POLICY.description());
    static final Setting<Long> RETENTION_MS = TOPIC.overriding(
            List.of(
                    DEFAULTS.optional(
                            "log.retention.ms",
                            never(longInteger(1)),
                            "604800000",
                            DELETE + " If not set, log.retention.minutes applies."),
                    DEFAULTS.optional("log.retention.minutes", never(integer(1)), "10080", """
                    The same as log.retention.ms, in minutes. If not set, log.retention.hours applies."""),
                    DEFAULTS.add(
                            "log.retention.hours", never(integer(1)), 168, "The same as log.retention.ms, in hours.")),
            "retention.ms",
            longInteger(-1),
            DELETE + " -1 means forever.");
    private static final Setting<Long> RETENTION_BYTES =
            both("retention.bytes", "log.retention.bytes", longInteger(-1), -1, """
            Size of a partition above which its oldest segments are deleted. -1 means no limit.""");

    private static final Setting<Long> DELETE_RETENTION_MS =
            both("delete.retention.ms", "log.cleaner.delete.retention.ms", longInteger(0), 86_400_000, """
            Time for which compaction keeps a tombstone (a record with a null value), so that consumers see that its
            key was deleted.""");
    private static final Setting<Long> MIN_COMPACTION_LAG_MS =
            both("min.compaction.lag.ms", "log.cleaner.min.compaction.lag.ms", longInteger(0), 0, """
            Minimum age of a record before it can be compacted.""");
    private static final Setting<Long> MAX_COMPACTION_LAG_MS =
            both("max.compaction.lag.ms", "log.cleaner.max.compaction.lag.ms", longInteger(1), Long.MAX_VALUE, """
            Age of an uncompacted record at which its log is compacted, regardless of the dirty ratio.""");
    private static final Setting<Double> MIN_CLEANABLE_DIRTY_RATIO = both(
            "min.cleanable.dirty.ratio",
            "log.cleaner.min.cleanable.ratio",
            decimal("a number from 0 to 1", ratio -> ratio >= 0 && ratio <= 1),
            0.5,
            """
            Fraction of a log that must be uncompacted before compaction starts.""");

    private static final Setting<String> TIMESTAMP_TYPE = both(
            "message.timestamp.type",
            "log.message.timestamp.type",
            oneOf("CreateTime", "LogAppendTime"),
            "CreateTime",
            """
            Source of record timestamps: the producer (CreateTime), or the cluster's time at the time of the append
            (LogAppendTime).""");
    private static final Setting<Long> TIMESTAMP_BEFORE_MAX_MS = both(
            "message.timestamp.before.max.ms",
            "log.message.timestamp.before.max.ms",
            longInteger(0),
            Long.MAX_VALUE,
            """
            Maximum time by which a producer's timestamp can be behind the cluster's time.""");
    private static final Setting<Long> TIMESTAMP_AFTER_MAX_MS = both(
            "message.timestamp.after.max.ms", "log.message.timestamp.after.max.ms", longInteger(0), 3_600_000, """
            Maximum time by which a producer's timestamp can be ahead of the cluster's time.""");

    private static final Setting<String> COMPRESSION_TYPE = both(
            "compression.type",
            "compression.type",
            oneOf("producer", "uncompressed", "gzip", "snappy", "lz4", "zstd"),
            "producer",
            """
            Compression codec of stored batches. With 'producer', batches are stored as they were sent. With any other
            value, the leader converts batches that use a different codec.""");
    private static final Setting<Integer> GZIP_LEVEL =
            level("gzip", integer(1, 9).orMinusOne(""), -1);
    private static final Setting<Integer> LZ4_LEVEL = level("lz4", integer(1, 17), 9);
    private static final Setting<Integer> ZSTD_LEVEL = level("zstd", integer(-131_072, 22), 3);

    public static final Setting<String> FOLLOWS =
            TOPIC.add("follows", text("the id of a cluster", value -> true), "", """
            IDs of the source cluster and topic that this topic mirrors. 'barnabas follow' or a link sets it. While
            it is set, clients cannot write to the topic.""");

    public static final Setting<Boolean> DELAY_ENABLE = TOPIC.add(ScheduleTopics.ENABLE, bool(), false, """
            Whether records can be scheduled for delayed delivery to the topic, through its schedule topic
            later.TOPIC. Records that are waiting when it is disabled are still delivered.""");
    public static final Setting<Long> DELAY_MAX_MS = TOPIC.add(
            ScheduleTopics.MAX_DELAY, longInteger(1), Duration.ofDays(366).toMillis(), """
            Maximum delay with which a record can be scheduled.""");
    public static final Setting<Boolean> DELAY_SCHEDULE = TOPIC.add(ScheduleTopics.MARK, bool(), false, """
            Whether this is the schedule topic of another topic. The cluster sets it.""");

    public static final Setting<Boolean> DELETION_PROTECTION = TOPIC.add(DeletionProtection.KEY, bool(), false, """
            Whether requests to delete the topic, or its schedule topic, are refused. Retention, compaction and trims
            still remove records.""");
    public static final Setting<Boolean> SCHEMAS_DELETE_ENABLE =
            TOPIC.add(SchemasTopic.DELETE_ENABLE, bool(), false, """
            Whether the topic _schemas can be deleted, with all schemas. It has no effect on other topics.""");

    public static final Setting<Boolean> KEY_SCHEMA_VALIDATION = schemaValidation("key");
    public static final Setting<String> KEY_SUBJECT_STRATEGY = subjectStrategy("key");
    public static final Setting<Boolean> VALUE_SCHEMA_VALIDATION = schemaValidation("value");
    public static final Setting<String> VALUE_SUBJECT_STRATEGY = subjectStrategy("value");
    public static final Setting<String> SCHEMA_CONTEXT = TOPIC.add(
            "confluent.schema.validation.context.name",
            text("default, or the name of a context", value -> true),
            "default",
            """
            Context of the schema registry in which the records' schemas are looked up, for validation, commands, the
            console and tables. If it is not set, readers also consider the topic's subjects in other contexts.""");

    private static final ValueType<List<String>> REPLICAS = items(
            "*, or a comma-separated list of PARTITION:NODE",
            items -> items.equals(List.of("*")) || items.stream().allMatch(item -> item.matches("\\d+:\\d+")));
    public static final Setting<List<String>> LEADER_THROTTLED_REPLICAS =
            TOPIC.add("leader.replication.throttled.replicas", REPLICAS, "", """
            Replicas that are throttled by their node's leader.replication.throttled.rate while they are the leader.""");
    public static final Setting<List<String>> FOLLOWER_THROTTLED_REPLICAS =
            TOPIC.add("follower.replication.throttled.replicas", REPLICAS, "", """
            Replicas that are throttled by their node's follower.replication.throttled.rate while they are outside
            the ISR.""");

    public static final Setting<Boolean> REMOTE_STORAGE_ENABLE = TOPIC.add("remote.storage.enable", bool(), false, """
            Whether the topic's records are uploaded to storage.url, both as a backup and so that they can be removed
            from local disks.""");
    private static final Setting<Long> LOCAL_RETENTION_MS =
            TOPIC.add("local.retention.ms", longInteger(AS_WHOLE), AS_WHOLE, """
            Time for which an uploaded segment stays on local disks, measured from its newest record. -1 means
            forever, and -2 means the value of retention.ms.""");
    private static final Setting<Long> LOCAL_RETENTION_BYTES =
            TOPIC.add("local.retention.bytes", longInteger(AS_WHOLE), AS_WHOLE, """
            Local size of a partition above which its oldest uploaded segments are removed from local disks. -1 means
            no limit, and -2 means the value of retention.bytes.""");
    public static final Setting<Boolean> REMOTE_COPY_DISABLE = TOPIC.add("remote.log.copy.disable", bool(), false, """
            Whether uploads are paused. Uploaded records can still be read, and newer records stay on local disks.""");
    public static final Setting<Boolean> REMOTE_DELETE_ON_DISABLE =
            TOPIC.add("remote.log.delete.on.disable", bool(), false, """
            Whether remote.storage.enable can be set to false. Doing so deletes the records that exist only in remote
            storage.""");

    private static final Setting<Boolean> KEY_FILTER_ENABLE = TOPIC.add("key.filter.enable", bool(), false, """
            Whether segments get filters of their keys and headers, so that a search reads only the parts that can
            match. The filters take about 2.5 bytes per key and header.""");
    public static final String TABLE_OFF = "off";
    public static final String TABLE_APPEND = "append";
    public static final String TABLE_LATEST = "latest";
    public static final Setting<String> TABLE_MODE =
            TOPIC.add("table.mode", ValueType.oneOf(TABLE_OFF, TABLE_APPEND, TABLE_LATEST), TABLE_OFF, """
            With 'append', each committed record of a tiered topic becomes a row of an Iceberg table in table.url.
            With 'latest', the table has one row for each key. With 'off', an existing table stays as it is.""");
    public static final Setting<Long> TABLE_RETENTION_MS =
            TOPIC.add("table.retention.ms", never(longInteger(1)), -1, """
            Age of a record's timestamp at which its row is dropped from a table with table.mode=append.""");
    public static final Setting<String> TABLE_COLUMNS =
            TOPIC.add("table.columns", text(JsonTypes.ALLOWED, JsonTypes::isValid), "", """
            Types of JSON fields in the topic's table, such as id:long,stock.qty:map<long>.""");
    public static final Setting<String> TABLE_VALUE_SUBJECT =
            TOPIC.add("table.value.subject", text("a subject of the schema registry", _ -> true), "", """
                    Subject whose schemas decode the values that carry no schema ID, for the topic's table.""");

    static {
        String flush = NO_EFFECT + "the node's log.flush determines when records are synced to disk.";
        TOPIC.add("flush.messages", longInteger(1), Long.MAX_VALUE, flush);
        TOPIC.add("flush.ms", longInteger(0), Long.MAX_VALUE, flush);
        TOPIC.add("unclean.leader.election.enable", bool(), false, NO_EFFECT + """
                a leader is always elected by a majority and has every acknowledged record.""");
        TOPIC.add(
                "segment.jitter.ms",
                longInteger(0),
                0,
                NO_EFFECT + "segments are rolled according to segment.ms, without jitter.");
        TOPIC.add("segment.index.bytes", integer(4), 10 << 20, NO_EFFECT + "all partitions share one index.");
        TOPIC.add(
                "file.delete.delay.ms",
                longInteger(0),
                60_000,
                NO_EFFECT + "files are deleted as soon as no reader uses them.");
        TOPIC.add("preallocate", bool(), false, NO_EFFECT + "the node decides how segment files are allocated.");
        TOPIC.add("errors.deadletterqueue.group.enable", bool(), false, """
                Whether share groups can use this topic as their dead-letter topic (KIP-1191).""");

        String lag = NO_EFFECT
                + "closed segments are uploaded immediately, and other records every storage.backup.interval.ms.";
        TOPIC.add("remote.copy.lag.ms", longInteger(-1), 0, lag);
        TOPIC.add("remote.copy.lag.bytes", longInteger(-1), -1, lag);
    }

    private TopicConfigs() {}

    /** Adds a setting of topics and the setting of nodes that is its default. */
    private static <T> Setting<T> both(
            String name, String nodeName, ValueType<T> type, Object defaultValue, String description) {
        return TOPIC.overriding(DEFAULTS.add(nodeName, type, defaultValue, description), name);
    }

    private static Setting<Boolean> schemaValidation(String side) {
        return TOPIC.add(
                "confluent." + side + ".schema.validation",
                bool(),
                false,
                "Whether a record is rejected unless its " + side
                        + " is null or has the ID of a schema in its subject.");
    }

    private static Setting<String> subjectStrategy(String side) {
        String serializers = "io.confluent.kafka.serializers.subject.";
        return TOPIC.add(
                "confluent." + side + ".subject.name.strategy",
                text(
                        "TopicNameStrategy, RecordNameStrategy or TopicRecordNameStrategy, with or without the package",
                        name -> name.replace(serializers, "").matches("(Topic|Record|TopicRecord)NameStrategy")),
                serializers + "TopicNameStrategy",
                "How the subject of a record's " + side + " is named: TOPIC-" + side
                        + ", the name of the record's type, or TOPIC-NAME.");
    }

    private static Setting<Integer> level(String codec, ValueType<Integer> type, int defaultValue) {
        String name = "compression." + codec + ".level";
        return both(name, name, type, defaultValue, "Compression level that the leader uses for " + codec + ".");
    }

    private static <T> ValueType<T> never(ValueType<T> age) {
        return age.orMinusOne(" for no limit,");
    }

    private static ValueType<List<String>> policies(Predicate<List<String>> validator) {
        return items("delete, compact, both separated by a comma, or an empty value", validator);
    }

    /** Returns all settings of topics by name, in the order of the documentation. */
    public static Map<String, Setting<?>> all() {
        return TOPIC.settings();
    }

    /** Returns the settings that clients are shown for a topic with these overrides. Like Kafka, it hides an unused internal one. */
    public static Map<String, Setting<?>> shownFor(Map<String, String> overrides) {
        Map<String, Setting<?>> shown = new LinkedHashMap<>(all());
        if (!overrides.containsKey(INTERNAL_SEGMENT_BYTES.name())) {
            shown.remove(INTERNAL_SEGMENT_BYTES.name());
        }
        return shown;
    }

    /** Returns the error message for an unknown setting. */
    public static String unknown(String name) {
        // The marks of copies and of schedule topics are not set by hand.
        List<String> usual = shownFor(Map.of()).keySet().stream()
                .filter(known -> !known.equals(FOLLOWS.name()) && !known.equals(DELAY_SCHEDULE.name()))
                .toList();
        return "unknown topic config '" + name + "'" + Spelling.suggestion(name, usual);
    }

    /**
     * Returns why a topic cannot have these overrides on a node with these settings; empty when it can.
     *
     * @param changed the new overrides
     * @param kept the other overrides of the topic
     * @param node the node's settings
     */
    public static Optional<String> validationError(
            Map<String, String> changed, Map<String, String> kept, Map<String, String> node) {
        Map<String, String> all = new HashMap<>(kept);
        all.putAll(changed);
        return TOPIC.validationError(changed, TopicConfigs::unknown)
                .or(() -> tooLarge(MAX_MESSAGE_BYTES, changed, node))
                .or(() -> validationErrorOf(resolve(all, node)))
                .or(() -> localRetentionError(all, node));
    }

    /** Returns why a new topic cannot have these overrides; empty when it can. */
    public static Optional<String> validationError(Map<String, String> overrides, Map<String, String> node) {
        return validationError(overrides, Map.of(), node);
    }

    /** Refuses batch sizes that the nodes' buffers cannot hold. Kafka allows them. */
    static Optional<String> tooLarge(Setting<Integer> size, Map<String, String> changed, Map<String, String> node) {
        int limit = largestBatch(MESSAGE_MAX_BYTES.in(node));
        return size.find(changed)
                .filter(wanted -> wanted > limit)
                .map(wanted -> size.name() + "=" + wanted + " is above " + limit
                        + ", the limit that the nodes' buffers are sized for; raise " + MESSAGE_MAX_BYTES.name()
                        + " in every node.properties, restart the nodes, then set this");
    }

    /** Returns the largest {@code max.message.bytes} that a topic may have on nodes with that {@code message.max.bytes}. */
    public static int largestBatch(int ordinary) {
        return Math.max(ordinary, ANY_NODE_TAKES);
    }

    private static Optional<String> validationErrorOf(LogConfig together) {
        LogConfig.Compaction compaction = together.compaction();
        return compaction.minLagMs() > compaction.maxLagMs()
                ? Optional.of(MIN_COMPACTION_LAG_MS.name() + "=" + compaction.minLagMs() + " is above "
                        + MAX_COMPACTION_LAG_MS.name() + "=" + compaction.maxLagMs()
                        + "; the minimum lag cannot exceed the maximum lag")
                : Optional.empty();
    }

    private static Optional<String> localRetentionError(Map<String, String> overrides, Map<String, String> node) {
        if (!REMOTE_STORAGE_ENABLE.in(overrides)
                || !CLEANUP_POLICY.in(overrides, node).contains("delete")) {
            return Optional.empty();
        }
        return above(LOCAL_RETENTION_MS, RETENTION_MS, overrides, node)
                .or(() -> above(LOCAL_RETENTION_BYTES, RETENTION_BYTES, overrides, node));
    }

    private static Optional<String> above(
            Setting<Long> local, Setting<Long> whole, Map<String, String> overrides, Map<String, String> node) {
        long kept = local.exactlyIn(overrides, Map.of());
        long limit = whole.exactlyIn(overrides, node);
        return limit >= 0 && (kept == -1 || kept > limit)
                ? Optional.of(local.name() + "=" + kept + " is above " + whole.name() + "=" + limit
                        + ", which applies to local and remote storage together")
                : Optional.empty();
    }

    /** Returns the settings of a tiered topic that has a directory in the remote storage. */
    public static LogConfig.Tiering tiering(
            String directory, Map<String, String> overrides, LogConfig.Retention whole) {
        long ms = LOCAL_RETENTION_MS.in(overrides);
        long bytes = LOCAL_RETENTION_BYTES.in(overrides);
        LogConfig.Retention usual = whole.enabled() ? whole : new LogConfig.Retention(false, -1, -1);
        return new LogConfig.Tiering(
                directory,
                !REMOTE_COPY_DISABLE.in(overrides),
                ms == AS_WHOLE ? usual.ms() : ms,
                bytes == AS_WHOLE ? usual.bytes() : bytes);
    }

    /** Returns a partition's effective settings, all but its tiering. Stored values are not validated again: the rules may have changed since. */
    public static LogConfig resolve(Map<String, String> overrides, Map<String, String> node) {
        if (DeadLetterTopic.takesEveryBatch(overrides)) {
            Map<String, String> inForce = new HashMap<>(overrides);
            inForce.put(MAX_MESSAGE_BYTES.name(), Integer.toString(largestBatchWithNotes(node)));
            return logConfig(inForce, node);
        }
        return logConfig(ScheduleTopics.isMarked(overrides) ? ofSchedule(overrides, node) : overrides, node);
    }

    /**
     * Returns the overrides in force for a schedule topic, also while it is a copy. Its leader appends waiting records again
     * with more headers, so its batches may be larger than those of any target.
     */
    private static Map<String, String> ofSchedule(Map<String, String> overrides, Map<String, String> node) {
        Map<String, String> inForce = new HashMap<>(overrides);
        inForce.putAll(ScheduleTopics.FIXED_SETTINGS);
        inForce.put(MAX_MESSAGE_BYTES.name(), Integer.toString(largestBatchWithNotes(node)));
        return inForce;
    }

    /** Returns the size of the largest batch of any topic after a node has added headers of its own to a record. */
    public static int largestBatchWithNotes(Map<String, String> node) {
        return largestBatch(MESSAGE_MAX_BYTES.in(node)) + NOTE_BYTES;
    }

    private static LogConfig logConfig(Map<String, String> overrides, Map<String, String> node) {
        List<String> policies = CLEANUP_POLICY.in(overrides, node);
        int internalSegmentBytes = INTERNAL_SEGMENT_BYTES.in(overrides);
        return new LogConfig(
                MAX_MESSAGE_BYTES.in(overrides, node),
                MAX_DECOMPRESSED_MESSAGE_BYTES.in(overrides, node),
                MIN_INSYNC_REPLICAS.in(overrides, node),
                new LogConfig.Segments(
                        internalSegmentBytes > 0 ? internalSegmentBytes : SEGMENT_BYTES.in(overrides, node),
                        SEGMENT_MS.in(overrides, node),
                        INDEX_INTERVAL_BYTES.in(overrides, node),
                        KEY_FILTER_ENABLE.in(overrides)),
                new LogConfig.Retention(
                        policies.contains("delete"),
                        RETENTION_MS.in(overrides, node),
                        RETENTION_BYTES.in(overrides, node)),
                new LogConfig.Compaction(
                        policies.contains("compact"),
                        DELETE_RETENTION_MS.in(overrides, node),
                        MIN_COMPACTION_LAG_MS.exactlyIn(overrides, node),
                        MAX_COMPACTION_LAG_MS.exactlyIn(overrides, node),
                        MIN_CLEANABLE_DIRTY_RATIO.in(overrides, node)),
                new LogConfig.Timestamps(
                        TIMESTAMP_TYPE.in(overrides, node).equals("LogAppendTime"),
                        TIMESTAMP_BEFORE_MAX_MS.exactlyIn(overrides, node),
                        TIMESTAMP_AFTER_MAX_MS.exactlyIn(overrides, node)),
                new LogConfig.Compression(
                        COMPRESSION_TYPE.in(overrides, node),
                        GZIP_LEVEL.in(overrides, node),
                        LZ4_LEVEL.in(overrides, node),
                        ZSTD_LEVEL.in(overrides, node)),
                LogConfig.Tiering.OFF,
                !FOLLOWS.in(overrides, node).isEmpty(),
                false);
    }
}
