package io.barnabas.net.common.compare.rules;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * The facts about the source or the result of a copy: items, each with named properties. A property that could not be read is
 * recorded as unknown, so that it is never taken for an equal one. Not thread-safe.
 */
public final class Description {

    public static final String TOPIC_ID = "id of the original topic";
    public static final String PARTITIONS = "number of partitions";
    public static final String START = "start offset";
    public static final String END = "end offset";
    public static final String RECORDS = "records";

    private static final Pattern NUMBER = Pattern.compile("[+-]?\\d+(\\.\\d*)?([eE][+-]?\\d{1,2})?");

    private final SortedMap<CopiedItem, Map<String, Value>> items = new TreeMap<>();

    /** @param text the value, or the reason why it is not known */
    record Value(String text, boolean isKnown) {
        @Override
        public String toString() {
            return isKnown ? text : "unknown (" + text + ")";
        }
    }

    /** Records a property of an item. Values are compared by their text. */
    public Description put(CopiedItem item, String property, Object value) {
        return put(item, property, new Value(value.toString(), true));
    }

    /** Records that a property could not be read, which is a difference whatever the other side has. */
    public Description unknown(CopiedItem item, String property, String reason) {
        return put(item, property, new Value(reason, false));
    }

    private Description put(CopiedItem item, String property, Value value) {
        items.computeIfAbsent(item, _ -> new LinkedHashMap<>()).put(property, value);
        return this;
    }

    public Description topic(String name, int partitions) {
        return put(CopiedItem.topic(name), PARTITIONS, partitions);
    }

    /** Records which topic the records come from: the topic's own id in a source, the id that a copy remembers in a result. */
    public Description topicId(String topic, String id) {
        return put(CopiedItem.topic(topic), TOPIC_ID, id);
    }

    /** Records the value that is in force for a topic, whether it is set for the topic or inherited. */
    public Description setting(String topic, String key, String value) {
        return put(CopiedItem.topic(topic), key, canonical(value));
    }

    public Description offsets(TopicPartition partition, long start, long end) {
        return put(CopiedItem.partition(partition), START, start).put(CopiedItem.partition(partition), END, end);
    }

    public Description records(TopicPartition partition, RecordTally tally) {
        return put(CopiedItem.partition(partition), RECORDS, tally);
    }

    /** Records the committed offset of a consumer group, or the start offset of a share group. */
    public Description position(CopiedItem group, TopicPartition partition, long offset) {
        return put(group, positionIn(partition), offset);
    }

    public Description positions(Map<CopiedItem, Map<TopicPartition, GroupPosition>> groups) {
        groups.forEach((group, positions) -> positions.forEach((id, one) -> position(group, id, one.offset())));
        return this;
    }

    /** Returns the name of the property that holds a group's position in a partition. */
    public static String positionIn(TopicPartition partition) {
        return "position in " + CopiedItem.partition(partition).name();
    }

    /** Returns the value of a property; empty when it is missing or unknown. */
    public Optional<String> find(CopiedItem item, String property) {
        return Optional.ofNullable(properties(item).get(property))
                .filter(Value::isKnown)
                .map(Value::text);
    }

    public Set<CopiedItem> items() {
        return Collections.unmodifiableSet(items.keySet());
    }

    Map<String, Value> properties(CopiedItem item) {
        return items.getOrDefault(item, Map.of());
    }

    /** Returns one spelling for all that mean the same value of a setting, such as {@code 0.50} and {@code 0.5}. */
    public static String canonical(String setting) {
        String value = setting.strip();
        if (NUMBER.matcher(value).matches()) {
            return new BigDecimal(value).stripTrailingZeros().toPlainString();
        }
        if (value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false")) {
            return value.toLowerCase(Locale.ROOT);
        }
        return Stream.of(value.split(",", -1))
                .map(String::strip)
                .distinct()
                .sorted()
                .collect(Collectors.joining(","));
    }
}
