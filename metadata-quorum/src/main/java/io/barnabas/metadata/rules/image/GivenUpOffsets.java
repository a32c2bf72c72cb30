package io.barnabas.metadata.rules.image;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The offsets below which an operator has accepted a loss of records. A log start offset up to there is no request to delete
 * other copies of them. They are stored among a topic's settings, under keys that clients can neither see nor change.
 */
public final class GivenUpOffsets {

    private static final String PREFIX = "given.up.below.";

    private GivenUpOffsets() {}

    public static boolean isKey(String key) {
        return key.startsWith(PREFIX);
    }

    /** Returns the offsets by partition number. */
    public static Map<Integer, Long> of(TopicInfo topic) {
        return topic.configs().entrySet().stream()
                .filter(entry -> isKey(entry.getKey()))
                .collect(Collectors.toMap(
                        entry -> Integer.valueOf(entry.getKey().substring(PREFIX.length())),
                        entry -> Long.valueOf(entry.getValue())));
    }

    /** Returns the settings that raise a partition's offset; none if it is that high. */
    public static Map<String, String> raising(TopicInfo topic, int partition, long offset) {
        String key = PREFIX + partition;
        return offset > Long.parseLong(topic.configs().getOrDefault(key, "0"))
                ? Map.of(key, Long.toString(offset))
                : Map.of();
    }

    /** Returns a topic's settings without the offsets. */
    public static Map<String, String> removedFrom(Map<String, String> configs) {
        Map<String, String> rest = new HashMap<>(configs);
        rest.keySet().removeIf(GivenUpOffsets::isKey);
        return rest;
    }
}
