package io.barnabas.chaos.run.load;

import io.barnabas.chaos.rules.history.Call;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.config.TopicConfig;

/** The list of all workloads. */
public final class Workloads {

    /** The settings of a compacted topic whose segments roll and are cleaned as early as possible. */
    static final Map<String, String> COMPACTED = Map.of(
            TopicConfig.CLEANUP_POLICY_CONFIG,
            TopicConfig.CLEANUP_POLICY_COMPACT,
            TopicConfig.SEGMENT_MS_CONFIG,
            "2000",
            TopicConfig.MIN_CLEANABLE_DIRTY_RATIO_CONFIG,
            "0.01");

    /** The node settings with which compaction and retention take effect during a short run. */
    public static final Map<String, String> NODE_SETTINGS =
            Map.of("log.cleaner.backoff.ms", "1000", "log.retention.check.interval.ms", "1000");

    /** The topics that have a record at every offset: no transactions, no compaction, no retention. */
    public static final Set<String> GAPLESS_TOPICS = Set.of("produce", "pairs", "idle", BacklogLoad.NAME);

    private static final String SPARSE = "sparse";
    private static final Set<String> MANY_PARTITIONS = Set.of(KeyedLoad.NAME, SPARSE);

    private static final Map<String, Function<LoadContext, Workload>> BY_NAME = new LinkedHashMap<>();

    static {
        add(RecordLoad.Shape.plain("produce", 8, 3, 3, Duration.ofMillis(40)));
        add(RecordLoad.Shape.plain("pairs", 5, 2, 1, Duration.ofMillis(40)));
        // The other topics have the default, so only this one accepts writes on its last replica.
        Map<String, String> oneCopy = Map.of(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, "1");
        add(new RecordLoad.Shape("relaxed-pairs", 3, 2, oneCopy, 1, Call.Acks.ALL, true, 0, Duration.ofMillis(80)));
        add(new RecordLoad.Shape("leader-acks", 4, 3, Map.of(), 2, Call.Acks.LEADER, false, 0, Duration.ofMillis(50)));
        add(new RecordLoad.Shape("compacted", 2, 3, COMPACTED, 1, Call.Acks.ALL, true, 200, Duration.ofMillis(25)));
        BY_NAME.put("idle", IdleLoad::new);
        BY_NAME.put("trimmed", TrimmedLoad::new);
        BY_NAME.put("registers", RegisterLoad::new);
        BY_NAME.put("groups", GroupLoad::new);
        BY_NAME.put("queues", QueueLoad::new);
        BY_NAME.put("transfers", TransferLoad::new);
        BY_NAME.put("copies", CopyLoad::new);
        BY_NAME.put(DelayedLoad.NAME, DelayedLoad::light);
        BY_NAME.put("topics", ChurnLoad::new);
        BY_NAME.put(KeyedLoad.NAME, KeyedLoad::new);
        // For most of a minute, some of these partitions have no files yet, and some have only unsynced ones.
        add(RecordLoad.Shape.plain(SPARSE, 30, 3, 1, Duration.ofMillis(1_500)));
    }

    private Workloads() {}

    private static void add(RecordLoad.Shape shape) {
        BY_NAME.put(shape.name(), context -> new RecordLoad(context, shape));
    }

    /** Returns the node settings with which records, offsets and producers expire at an age. The checks notice if they do. */
    public static Map<String, String> expiringAfter(Duration age) {
        return Map.of(
                "log.retention.ms", Long.toString(age.toMillis()),
                "offsets.retention.minutes", Long.toString(age.toMinutes()),
                "offsets.retention.check.interval.ms", "1000",
                "producer.id.expiration.ms", Long.toString(age.toMillis()),
                "transactional.id.expiration.ms", Long.toString(age.toMillis()));
    }

    /** Returns the workloads that show wrong decisions about time. In the first, the leaders set the timestamps. */
    public static List<Workload> dependingOnTime(LoadContext context) {
        Map<String, String> configs = Map.of(
                TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG, "LogAppendTime", TopicConfig.SEGMENT_MS_CONFIG, "2000");
        RecordLoad.Shape stamped =
                new RecordLoad.Shape("stamped", 6, 3, configs, 1, Call.Acks.ALL, true, 0, Duration.ofMillis(100));
        return List.of(
                new RecordLoad(context, stamped),
                new GroupLoad(context),
                new TransferLoad(context),
                DelayedLoad.light(context));
    }

    /** Returns all names, in the order of {@link #all}. */
    public static List<String> names() {
        return List.copyOf(BY_NAME.keySet());
    }

    /**
     * Returns a new workload with this name.
     *
     * @throws IllegalArgumentException when there is none; the message lists the valid names
     */
    public static Workload named(String name, LoadContext context) {
        Function<LoadContext, Workload> maker = BY_NAME.get(name);
        if (maker == null) {
            throw new IllegalArgumentException(
                    "there is no workload \"" + name + "\"; there are " + String.join(", ", names()));
        }
        return maker.apply(context);
    }

    /** Returns a new workload of each kind that has few partitions. */
    public static List<Workload> withFewPartitions(LoadContext context) {
        return names().stream()
                .filter(name -> !MANY_PARTITIONS.contains(name))
                .map(name -> named(name, context))
                .toList();
    }

    /** Returns a new workload of each kind. */
    public static List<Workload> all(LoadContext context) {
        return BY_NAME.values().stream().map(maker -> maker.apply(context)).toList();
    }
}
