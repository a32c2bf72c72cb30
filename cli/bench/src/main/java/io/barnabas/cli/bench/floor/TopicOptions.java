package io.barnabas.cli.bench.floor;

import java.util.Map;

/**
 * The settings of a topic of the floor, which a client passes as the topic's configuration.
 *
 * @param recycledBytes the size of a file that is filled first and then overwritten again and again, as a journal is; 0 for a
 *     file that grows, as a segment does
 * @param readable whether batches stay in memory until the topic's only consumer has fetched them
 */
public record TopicOptions(long recycledBytes, boolean readable) {

    private static final String RECYCLED_BYTES = "floor.recycled.bytes";
    private static final String READABLE = "floor.readable";

    static TopicOptions of(Map<String, String> config) {
        return new TopicOptions(
                Long.parseLong(config.getOrDefault(RECYCLED_BYTES, "0")),
                Boolean.parseBoolean(config.getOrDefault(READABLE, "true")));
    }

    public Map<String, String> config() {
        return Map.of(RECYCLED_BYTES, Long.toString(recycledBytes), READABLE, Boolean.toString(readable));
    }
}
