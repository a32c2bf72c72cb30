package io.barnabas.cli.apply.rules;

import io.barnabas.net.common.config.TopicConfigs;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Keeps the values that a topic inherited from its old cluster in force. Otherwise the new cluster's defaults would apply, and a
 * shorter retention would delete the restored records.
 */
public final class InheritedSettings {

    private InheritedSettings() {}

    /** Returns the settings that a topic does not set itself and for which its nodes had a value, in the topic's names and units. */
    public static Map<String, String> of(Map<String, String> own, Map<String, String> nodes) {
        Map<String, String> inherited = new TreeMap<>();
        TopicConfigs.all().forEach((key, setting) -> {
            if (!own.containsKey(key)
                    && setting.nodeSettings().stream().anyMatch(ofNodes -> nodes.containsKey(ofNodes.name()))) {
                inherited.put(key, setting.text(Map.of(), nodes));
            }
        });
        return inherited;
    }

    /** Returns the inherited settings that have to be set for the topic itself, since other nodes would give it other values. */
    public static Map<String, String> differingFrom(Map<String, String> inherited, Map<String, String> nodes) {
        Map<String, String> differing = new TreeMap<>(inherited);
        differing
                .entrySet()
                .removeIf(entry -> valueOf(entry.getKey(), Map.of(), nodes).equals(entry.getValue()));
        return differing;
    }

    /** Returns the value that is in force for a topic. */
    public static String valueOf(String key, Map<String, String> own, Map<String, String> nodes) {
        return Objects.requireNonNull(TopicConfigs.all().get(key)).text(own, nodes);
    }

    /**
     * Returns the nodes' settings after a whole cluster's restore, which sets those of the backup that were not set before.
     *
     * @param inForce the settings before, from {@code node.properties} or dynamic
     * @param dynamic those among them that were set for all nodes
     */
    public static Map<String, String> afterRestore(
            Map<String, String> inForce, Map<String, String> dynamic, Map<String, String> backup) {
        Map<String, String> after = new HashMap<>(inForce);
        after.putAll(backup);
        after.putAll(dynamic);
        return after;
    }
}
