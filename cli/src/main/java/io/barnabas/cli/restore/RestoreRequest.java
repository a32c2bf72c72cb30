package io.barnabas.cli.restore;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The user's request.
 *
 * @param topics names, each with or without {@code /} and the start of a topic id; none for the whole cluster
 * @param configs settings of the restored topics that replace those of the backup
 */
record RestoreRequest(
        List<String> topics,
        Optional<String> newName,
        OptionalLong untilMs,
        Optional<String> storageId,
        Optional<Short> replicationFactor,
        Map<String, String> configs) {

    boolean isWholeCluster() {
        return topics.isEmpty();
    }

    /** The topics' names without ids. */
    List<String> names() {
        return topics.stream().map(topic -> topic.split("/", -1)[0]).toList();
    }
}
