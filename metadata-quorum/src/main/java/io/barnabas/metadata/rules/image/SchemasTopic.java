package io.barnabas.metadata.rules.image;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** The settings of {@link TopicNames#SCHEMAS}, and the evidence that it has lost records. */
public final class SchemasTopic {

    public static final String POLICY = "cleanup.policy";
    public static final String COMPACT = "compact";

    /** The setting with which an operator allows the topic's deletion. */
    public static final String DELETE_ENABLE = "schemas.delete.enable";

    private SchemasTopic() {}

    public static boolean is(TopicInfo topic) {
        return topic.name().equals(TopicNames.SCHEMAS);
    }

    /** Whether the topic is only compacted, by a setting of its own. A default can change. */
    public static boolean isCompacted(TopicInfo topic) {
        return Arrays.stream(topic.configs().getOrDefault(POLICY, "").split(",", -1))
                .allMatch(policy -> policy.strip().equals(COMPACT));
    }

    public static boolean isDeletable(TopicInfo topic) {
        return Boolean.parseBoolean(
                topic.configs().getOrDefault(DELETE_ENABLE, "").strip());
    }

    /** Returns the overrides that the replicas of any topic obey. Schemas never expire, whatever is stored. */
    public static Map<String, String> overridesInForce(TopicInfo topic) {
        if (!is(topic)) {
            return topic.configs();
        }
        Map<String, String> overrides = new HashMap<>(topic.configs());
        overrides.put("retention.ms", "-1");
        overrides.put("retention.bytes", "-1");
        return overrides;
    }

    /**
     * Returns a number that changes whenever schemas may have been lost, so that the registry skips their ids; 0 if none ever
     * were. A new history and the topic's deletion change the {@link HistoryIds#registryId}. The partition shows the other losses:
     * it was recovered, or it no longer starts at 0.
     */
    public static long history(MetadataImage image, long logStartOffset) {
        long registryId = image.history().registryId();
        long recovery = image.topic(TopicNames.SCHEMAS)
                .flatMap(topic -> topic.partitions().getFirst().recovery())
                .map(last -> last.epoch() + 2L)
                .orElse(0L);
        return recovery == 0 && logStartOffset == 0
                ? registryId
                : HistoryIds.idFrom(HistoryIds.idFrom(registryId + recovery) + logStartOffset);
    }
}
