package io.barnabas.net.common.config;

import io.barnabas.log.rules.LogConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The settings with which a dead letter topic is as safe as its sources. */
public final class DeadLetterTopic {

    public static final String ENABLE = "errors.deadletterqueue.group.enable";

    private static final String MAX_BYTES = "max.message.bytes";
    private static final String LARGEST = Integer.toString(TopicConfigs.ANY_NODE_TAKES);

    /** Accepts and keeps every record, whatever the settings of its source and the nodes' defaults become. */
    public static final Map<String, String> SETTINGS = Map.ofEntries(
            Map.entry(ENABLE, "true"),
            Map.entry("cleanup.policy", "delete"),
            Map.entry("retention.ms", "-1"),
            Map.entry("retention.bytes", "-1"),
            Map.entry("compression.type", "producer"),
            Map.entry(MAX_BYTES, LARGEST),
            Map.entry("max.decompressed.message.bytes", Integer.toString(Integer.MAX_VALUE - 8)));

    private DeadLetterTopic() {}

    /** Whether the topic's limit stands for the largest batch of any topic, with the headers of a dead letter. */
    static boolean takesEveryBatch(Map<String, String> overrides) {
        return LARGEST.equals(overrides.get(MAX_BYTES)) && Boolean.parseBoolean(overrides.get(ENABLE));
    }

    /** Whether the cluster adapts a topic to its sources. An operator who changes one of the {@link #SETTINGS} ends that. */
    public static boolean isManaged(Map<String, String> overrides) {
        return overrides.entrySet().containsAll(SETTINGS.entrySet())
                && TopicConfigs.FOLLOWS.in(overrides).isEmpty();
    }

    /**
     * Returns the settings that a dead letter topic still has to take from a source. They never make it less safe.
     *
     * @param replicas the replication factor of the dead letter topic
     */
    public static Map<String, String> inherited(
            Map<String, String> own, int replicas, Map<String, String> source, Map<String, String> node) {
        Map<String, String> changes = new HashMap<>();
        Setting<Boolean> tiering = TopicConfigs.REMOTE_STORAGE_ENABLE;
        if (tiering.in(source) && tiering.find(own).isEmpty()) {
            changes.put(tiering.name(), "true");
        }
        Setting<Integer> minInsync = TopicConfigs.MIN_INSYNC_REPLICAS;
        int wanted = RequiredCopies.of(minInsync.in(source, node), replicas);
        if (wanted > minInsync.in(own, node)) {
            changes.put(minInsync.name(), Integer.toString(wanted));
        }
        return changes;
    }

    /** Returns the settings, as {@code KEY=VALUE}, without which a topic deletes or refuses the dead letters of a source. */
    public static List<String> lacking(Map<String, String> own, Map<String, String> source, Map<String, String> node) {
        LogConfig letters = TopicConfigs.resolve(own, node);
        LogConfig records = TopicConfigs.resolve(source, node);
        LogConfig.Retention retention = letters.retention();
        // The change from compaction to deletion puts the retention into effect.
        boolean deletes = retention.enabled() || letters.compaction().enabled();
        Map<String, Boolean> isLacking = Map.ofEntries(
                Map.entry(
                        ENABLE,
                        !Boolean.parseBoolean(own.getOrDefault(ENABLE, "").strip())),
                Map.entry("cleanup.policy", letters.compaction().enabled()),
                Map.entry("retention.ms", deletes && retention.ms() >= 0),
                Map.entry("retention.bytes", deletes && retention.bytes() >= 0),
                Map.entry(
                        MAX_BYTES,
                        !takesEveryBatch(own)
                                && letters.maxMessageBytes() < records.maxMessageBytes() + TopicConfigs.NOTE_BYTES));
        return isLacking.keySet().stream()
                .filter(isLacking::get)
                .sorted()
                .map(key -> key + "=" + SETTINGS.get(key))
                .toList();
    }
}
