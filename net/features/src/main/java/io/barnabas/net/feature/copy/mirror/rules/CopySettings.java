package io.barnabas.net.feature.copy.mirror.rules;

import io.barnabas.metadata.rules.DeletionProtection;
import io.barnabas.metadata.rules.image.SchemasTopic;
import io.barnabas.net.common.compare.rules.Description;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings that a copy needs to behave as its original does.
 *
 * <p>A topic behaves by the values in force, and most of those are defaults of its brokers. So a value that the original inherits
 * is set for the copy wherever the copy would inherit another one.
 *
 * @param wanted the values that must be in force for the copy
 * @param ignored the values of the original that are not copied, each with the reason
 */
public record CopySettings(SortedMap<String, Value> wanted, SortedMap<String, Ignored> ignored) {

    private static final String MIN_ISR = "min.insync.replicas";
    private static final String TIERED = "remote.storage.enable";
    private static final String INTERNAL_SEGMENT_BYTES = "internal.segment.bytes";

    /** The settings that a copy neither takes from its original nor gives up. */
    private static final Set<String> OF_THE_COPY = Set.of("follows", SchemasTopic.DELETE_ENABLE);

    /** Kafka before 3.6 has one limit for timestamps in the past and in the future. */
    private static final String OLD_TIMESTAMP_LIMIT = "message.timestamp.difference.max.ms";

    private static final List<String> TIMESTAMP_LIMITS =
            List.of("message.timestamp.before.max.ms", "message.timestamp.after.max.ms");

    /**
     * The beginnings of the keys that say how a cluster stores and moves a log, and not which records it accepts or keeps. The
     * defaults of the other cluster's brokers say nothing about the nodes here.
     */
    private static final List<String> OF_THE_CLUSTER = List.of(
            "flush.",
            "index.",
            "segment.index.",
            "segment.jitter.",
            "file.delete.",
            "preallocate",
            "unclean.",
            "local.retention.",
            "remote.");

    /** These name brokers of the other cluster. */
    private static final Set<String> THROTTLES =
            Set.of("leader.replication.throttled.replicas", "follower.replication.throttled.replicas");

    /**
     * The value in force of one setting.
     *
     * @param isOwn whether it is set for the topic, and not inherited
     */
    public record Value(String text, boolean isOwn) {
        boolean means(Value other) {
            return Description.canonical(text).equals(Description.canonical(other.text));
        }
    }

    /** A value of the original that the copy does not get. */
    public record Ignored(String value, String reason) {}

    /**
     * Decides about each setting of the original.
     *
     * @param copy all settings of the copy, which show the keys that this cluster has
     */
    public static CopySettings of(Map<String, Value> original, Map<String, Value> copy) {
        Map<String, Value> values = new HashMap<>(original);
        values.keySet().removeAll(OF_THE_COPY);
        Optional.ofNullable(values.remove(OLD_TIMESTAMP_LIMIT))
                .ifPresent(limit -> TIMESTAMP_LIMITS.forEach(key -> values.merge(key, limit, CopySettings::limit)));
        CopySettings settings = new CopySettings(new TreeMap<>(), new TreeMap<>());
        values.forEach((key, value) -> {
            if (!value.isOwn() && (!copy.containsKey(key) || isOfTheCluster(key) || weakensDefault(key, value, copy))) {
                return;
            }
            reasonToIgnore(key, copy)
                    .ifPresentOrElse(
                            reason -> settings.ignored.put(key, new Ignored(value.text(), reason)),
                            () -> settings.wanted.put(key, value));
        });
        if (isOn(copy, DeletionProtection.KEY) && !isOn(original, DeletionProtection.KEY)) {
            settings.wanted.remove(DeletionProtection.KEY);
        }
        if (isTiered(copy) && !isTiered(original)) {
            settings.wanted.remove(TIERED);
            settings.ignored.put(
                    TIERED, new Ignored("false", "it would delete the uploaded records, which may be the last copy"));
        }
        return settings;
    }

    /**
     * Whether a copy is complete although its cluster refuses a wanted value. The status of a link and the final comparison both
     * decide by this.
     *
     * @param hasStore whether that cluster has remote storage
     */
    public static boolean mayDiffer(String key, boolean hasStore) {
        return key.equals(TIERED) && !hasStore;
    }

    private static boolean isTiered(Map<String, Value> settings) {
        return isOn(settings, TIERED);
    }

    private static boolean isOn(Map<String, Value> settings, String key) {
        Value value = settings.get(key);
        return value != null && Boolean.parseBoolean(value.text().strip());
    }

    /** Kafka 3.6 to 3.9 have both kinds of limit, and use the old one while the new one has its default. */
    private static Value limit(Value recent, Value old) {
        return recent.text().equals(Long.toString(Long.MAX_VALUE)) ? old : recent;
    }

    private static boolean isOfTheCluster(String key) {
        return THROTTLES.contains(key) || OF_THE_CLUSTER.stream().anyMatch(key::startsWith);
    }

    /** Whether a default of the other cluster would require fewer copies than the default of this one. */
    private static boolean weakensDefault(String key, Value value, Map<String, Value> copy) {
        Value present = copy.get(key);
        return key.equals(MIN_ISR)
                && present != null
                && !present.isOwn()
                && value.text().strip().matches("\\d{1,9}")
                && Integer.parseInt(value.text().strip())
                        < Integer.parseInt(present.text().strip());
    }

    private static Optional<String> reasonToIgnore(String key, Map<String, Value> copy) {
        if (!copy.containsKey(key)) {
            return Optional.of(
                    key.equals(INTERNAL_SEGMENT_BYTES) ? "it is meant for tests" : "this cluster has no such setting");
        }
        if (THROTTLES.contains(key)) {
            return Optional.of("it refers to brokers of the other cluster");
        }
        return Optional.empty();
    }

    /** Returns the changes that give a copy these settings: a value to set, or none for a setting to remove. */
    public SortedMap<String, Optional<String>> changes(Map<String, Value> copy) {
        SortedMap<String, Optional<String>> changes = new TreeMap<>();
        copy.forEach((key, present) -> {
            Value value = wanted.get(key);
            if (value != null && (!value.means(present) || (value.isOwn() && !present.isOwn()))) {
                changes.put(key, Optional.of(value.text()));
            } else if (value == null && present.isOwn() && !OF_THE_COPY.contains(key) && !THROTTLES.contains(key)) {
                changes.put(key, Optional.empty());
            }
        });
        if (isTiered(copy)) {
            changes.remove(TIERED);
        }
        // Only an operator of this cluster ends the protection of a copy.
        if (isOn(copy, DeletionProtection.KEY)) {
            changes.remove(DeletionProtection.KEY);
        }
        return changes;
    }
}
