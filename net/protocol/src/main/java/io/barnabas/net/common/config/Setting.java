package io.barnabas.net.common.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;

/**
 * A setting of a node, a topic or a group. One that Kafka has too has its name and its meaning.
 *
 * @param name the key
 * @param type the values that are accepted
 * @param required whether a node cannot start without it
 * @param defaultValue the value when it is not set; empty when that has a meaning of its own
 * @param example the value in {@code conf/node.properties}
 * @param nodeSettings the settings of a node that hold for topics or groups without a value of their own, the first that is
 *     set
 * @param description the description for users, which says what an unset value means when there is no default
 */
public record Setting<T>(
        String name,
        ValueType<T> type,
        boolean required,
        Optional<String> defaultValue,
        String example,
        List<Setting<?>> nodeSettings,
        String description) {

    /** A hundred years. Twice as much, or its sum with the time of day, still fits into a long in nanoseconds. */
    static final long LONGEST_MS = 36_500 * 86_400_000L;

    public Setting {
        // Text blocks have several lines.
        description = description.replace('\n', ' ');
    }

    /** The value with these settings of a node, or the default. */
    public T in(Map<String, String> node) {
        return in(node, Map.of());
    }

    /**
     * The value for a topic or a group with these settings of its own on a node with those. A duration is at most
     * {@link #LONGEST_MS}, so that no calculation with it overflows.
     */
    public T in(Map<String, String> own, Map<String, String> node) {
        T value = exactlyIn(own, node);
        return value instanceof Long ms && ms > LONGEST_MS && name.endsWith(".ms")
                ? parse(Long.toString(LONGEST_MS))
                : value;
    }

    /** As {@link #in(Map, Map)}, but with a duration as it was set: for showing and comparing it. */
    public T exactlyIn(Map<String, String> own, Map<String, String> node) {
        return find(own)
                .orElseGet(() -> parse(nodeSettings.stream()
                        .filter(setting -> node.containsKey(setting.name))
                        .findFirst()
                        .map(setting -> setting.inMillis(Objects.requireNonNull(node.get(setting.name))))
                        .or(this::defaultValue)
                        .orElseThrow()));
    }

    /** The text that is set, or the default. */
    public Optional<String> textIn(Map<String, String> settings) {
        return Optional.ofNullable(settings.get(name)).or(this::defaultValue);
    }

    /** The value that is set; empty when none is, also when there is a default. */
    public Optional<T> find(Map<String, String> settings) {
        return Optional.ofNullable(settings.get(name)).map(this::parse);
    }

    /** Parses a value without validating it: rules may have changed since it was stored. */
    private T parse(String value) {
        return type.parser().apply(value.strip());
    }

    /** Returns the error message for a value that is refused; empty when it is accepted. */
    public Optional<String> validationError(String value) {
        try {
            if (type.validator().test(parse(value))) {
                return Optional.empty();
            }
        } catch (IllegalArgumentException e) {
            // The message says what is allowed.
        }
        return Optional.of(refused(value, "expected " + type.allowed()));
    }

    /** Returns the error message for a value, with the reason or what is allowed instead. */
    public String refused(Object value, String reason) {
        return name + "=" + value + " is not valid; " + reason;
    }

    /** Converts hours and minutes to milliseconds, the unit of topics; leaves other values as they are. */
    String inMillis(String value) {
        long unit = name.endsWith(".hours") ? 3_600_000 : name.endsWith(".minutes") ? 60_000 : 1;
        if (unit == 1) {
            return value;
        }
        long number = Long.parseLong(value.strip());
        return Long.toString(number < 0 ? number : Math.multiplyExact(number, unit));
    }

    /** Returns the value for a topic or a group as text, without blanks that a person may have typed. */
    public String text(Map<String, String> own, Map<String, String> node) {
        T value = exactlyIn(own, node);
        return value instanceof List<?> items
                ? items.stream().map(Object::toString).collect(Collectors.joining(","))
                : value.toString();
    }

    /**
     * A place where a value is set.
     *
     * @param name the setting there, which may be one of {@link #nodeSettings}
     */
    public record Source(String name, String value, ConfigSource type) {}

    /**
     * Returns the places where a setting of topics or groups has a value. The first one holds, and overrides the others.
     *
     * @param type the type of {@code own}
     */
    public List<Source> sources(Map<String, String> own, ConfigSource type, NodeSettings node) {
        List<Source> sources = new ArrayList<>();
        if (own.containsKey(name)) {
            sources.add(new Source(name, text(own, Map.of()), type));
        }
        nodeSettings.forEach(setting -> sources.addAll(node.sources(setting.name)));
        return withDefaults(sources, node);
    }

    /** Returns the places where a setting of nodes has a value. The first one holds, and overrides the others. */
    public List<Source> sources(NodeSettings node) {
        return withDefaults(node.sources(name), node);
    }

    private List<Source> withDefaults(List<Source> sources, NodeSettings node) {
        for (Setting<?> setting : nodeSettings.isEmpty() ? List.of(this) : nodeSettings) {
            setting.defaultValue
                    .filter(_ -> !node.computed().containsKey(setting.name))
                    .ifPresent(value -> sources.add(new Source(setting.name, value, ConfigSource.DEFAULT_CONFIG)));
        }
        return sources;
    }
}
