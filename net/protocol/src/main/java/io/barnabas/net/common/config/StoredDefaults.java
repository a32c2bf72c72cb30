package io.barnabas.net.common.config;

import io.barnabas.metadata.rules.image.ClusterDefaults;
import io.barnabas.metadata.rules.image.ClusterDefaults.NodeFile;
import io.barnabas.metadata.rules.image.StoredDefault;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Translates a node's settings into the values of {@link StoredDefault}, which have one name, unit and spelling each. */
public final class StoredDefaults {
    private static final Setting<Boolean> AUTO = NodeKeys.DEFAULT_REPLICATION_FACTOR_AUTO;

    private StoredDefaults() {}

    /** Returns what a node with these settings asks for. */
    public static NodeFile of(Map<String, String> settings) {
        Map<StoredDefault, String> values = new EnumMap<>(StoredDefault.class);
        Set<StoredDefault> explicit = EnumSet.noneOf(StoredDefault.class);
        for (StoredDefault stored : StoredDefault.values()) {
            values.put(stored, valueOf(stored, settings));
            if (keysOf(stored).stream().anyMatch(settings::containsKey)) {
                explicit.add(stored);
            }
        }
        return new NodeFile(values, explicit);
    }

    static String valueOf(StoredDefault stored, Map<String, String> settings) {
        if (stored == StoredDefault.REPLICATION_FACTOR && !settings.containsKey(stored.key()) && AUTO.in(settings)) {
            return StoredDefault.AUTOMATIC;
        }
        String text = stored == StoredDefault.RETENTION_MS
                ? TopicConfigs.RETENTION_MS.text(Map.of(), settings)
                : setting(stored.key()).text(settings, Map.of());
        return stored.normalize(text).orElseThrow();
    }

    /** Whether a setting of nodes decides one of the values. */
    public static boolean includes(String key) {
        return Stream.of(StoredDefault.values())
                .anyMatch(stored -> keysOf(stored).contains(key));
    }

    /** Returns the names of the settings that decide a value. */
    private static List<String> keysOf(StoredDefault stored) {
        return switch (stored) {
            case RETENTION_MS ->
                TopicConfigs.RETENTION_MS.nodeSettings().stream()
                        .map(Setting::name)
                        .toList();
            case REPLICATION_FACTOR -> List.of(stored.key(), AUTO.name());
            default -> List.of(stored.key());
        };
    }

    /** Returns the cluster's topic defaults that keep records which a cluster with the built-in ones would delete. */
    public static Map<String, String> keepingMore(ClusterDefaults defaults) {
        Map<String, String> settings = new HashMap<>();
        defaults.values().forEach((stored, value) -> {
            String builtIn = valueOf(stored, Map.of());
            if (stored != StoredDefault.MIN_INSYNC_REPLICAS
                    && TopicConfigs.DEFAULTS.settings().containsKey(stored.key())
                    && !stored.safer(builtIn, value).equals(builtIn)) {
                settings.put(stored.key(), value);
            }
        });
        return settings;
    }

    /** Returns a value as a line of {@code node.properties}. */
    public static String line(StoredDefault stored, String value) {
        return value.equals(StoredDefault.AUTOMATIC) ? AUTO.name() + "=true" : stored.key() + "=" + value;
    }

    private static Setting<?> setting(String key) {
        return Objects.requireNonNull(
                NodeKeys.all().getOrDefault(key, DynamicKeys.all().get(key)));
    }
}
