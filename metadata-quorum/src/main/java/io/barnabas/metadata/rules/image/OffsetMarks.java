package io.barnabas.metadata.rules.image;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Offsets of a topic's partitions that are stored among its settings, under keys that clients can neither see nor change. */
public enum OffsetMarks {
    /** An operator has accepted a loss of the records below. A log start offset up to there is no request to delete other copies. */
    GIVEN_UP("given.up.below."),
    /** A client has asked to delete the records below, so no table may convert them. */
    TRIMMED("trimmed.below.");

    private final String prefix;

    OffsetMarks(String prefix) {
        this.prefix = prefix;
    }

    public static boolean isKey(String key) {
        return Stream.of(values()).anyMatch(marks -> key.startsWith(marks.prefix));
    }

    /** Returns the offsets by partition number. */
    public Map<Integer, Long> of(TopicInfo topic) {
        return topic.configs().entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(prefix))
                .collect(Collectors.toMap(
                        entry -> Integer.valueOf(entry.getKey().substring(prefix.length())),
                        entry -> Long.valueOf(entry.getValue())));
    }

    /** Returns the settings that raise a partition's offset; none if it is that high. */
    public Map<String, String> raising(TopicInfo topic, int partition, long offset) {
        String key = prefix + partition;
        return offset > Long.parseLong(topic.configs().getOrDefault(key, "0"))
                ? Map.of(key, Long.toString(offset))
                : Map.of();
    }

    /** Returns a topic's settings without any marks. */
    public static Map<String, String> removedFrom(Map<String, String> configs) {
        Map<String, String> rest = new HashMap<>(configs);
        rest.keySet().removeIf(OffsetMarks::isKey);
        return rest;
    }
}
