package io.barnabas.net.common.config;

import io.barnabas.metadata.rules.image.TopicNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One entry of {@code create.topics}: {@code NAME:PARTITIONS:REPLICAS[:POLICY]}.
 *
 * @param cleanupPolicy the topic's {@code cleanup.policy}; empty for the default of the nodes
 */
public record ListedTopic(String name, int partitions, int replicationFactor, Optional<String> cleanupPolicy) {

    private static final Pattern ENTRY = Pattern.compile("(?<name>[^:]+):(?<partitions>\\d{1,9}):(?<replicas>\\d{1,4})"
            + "(:(?<policy>compact|delete|compact,delete|delete,compact)?)?");

    /** Matches the commas between entries: all but the one inside a cleanup policy. */
    private static final Pattern SEPARATOR = Pattern.compile(",(?!(compact|delete)\\s*(,|$))");

    /**
     * Parses entries with commas between. Empty entries and exact repetitions are skipped.
     *
     * @throws IllegalArgumentException when an entry is malformed, or two entries for one topic differ
     */
    static List<ListedTopic> parseAll(String text) {
        List<ListedTopic> topics = new ArrayList<>();
        for (String entry :
                Stream.of(SEPARATOR.split(text, -1)).map(String::strip).toList()) {
            if (!entry.isEmpty()) {
                topics.add(parse(entry));
            }
        }
        List<ListedTopic> distinct = topics.stream().distinct().toList();
        if (distinct.stream().map(ListedTopic::name).distinct().count() < distinct.size()) {
            throw new IllegalArgumentException("a topic is listed twice");
        }
        return distinct;
    }

    private static ListedTopic parse(String text) {
        Matcher entry = ENTRY.matcher(text);
        if (!entry.matches() || TopicNames.validationError(entry.group("name")).isPresent()) {
            throw new IllegalArgumentException(text);
        }
        ListedTopic topic = new ListedTopic(
                entry.group("name"),
                Integer.parseInt(entry.group("partitions")),
                Integer.parseInt(entry.group("replicas")),
                Optional.ofNullable(entry.group("policy")));
        if (topic.partitions() < 1 || topic.replicationFactor() < 1) {
            throw new IllegalArgumentException(text);
        }
        return topic;
    }

    /** The settings with which the topic is created. */
    public Map<String, String> configs() {
        return cleanupPolicy.map(policy -> Map.of("cleanup.policy", policy)).orElse(Map.of());
    }

    @Override
    public String toString() {
        return name + ":" + partitions + ":" + replicationFactor
                + cleanupPolicy.map(policy -> ":" + policy).orElse("");
    }
}
