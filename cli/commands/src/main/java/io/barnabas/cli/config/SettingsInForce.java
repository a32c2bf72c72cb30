package io.barnabas.cli.config;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.net.common.config.rules.SettingLosses;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSynonym;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.config.ConfigResource;

/**
 * The settings of a topic or of nodes, in two layers.
 *
 * @param own the values that are set on the target itself
 * @param inherited the values that hold where it has none of its own
 */
record SettingsInForce(Map<String, String> own, Map<String, String> inherited) {

    /** Returns what a valid change deletes or puts at risk. Only settings of topics and nodes can do so. */
    static List<String> losses(ClusterClient cluster, Admin admin, ConfigResource resource, ConfigChange change) {
        return switch (resource.type()) {
            case TOPIC ->
                of(describe(cluster, admin, resource), ConfigSource.DYNAMIC_TOPIC_CONFIG, Set.of())
                        .losses(change, (before, after) -> SettingLosses.of("topic " + resource.name(), before, after));
            case BROKER -> ofNodes(cluster, admin, resource).losses(change, SettingLosses::ofDefaults);
            default -> List.of();
        };
    }

    private static SettingsInForce ofNodes(ClusterClient cluster, Admin admin, ConfigResource resource) {
        if (!resource.isDefault()) {
            return of(describe(cluster, admin, resource), ConfigSource.DYNAMIC_BROKER_CONFIG, Set.of());
        }
        // Only a node shows what lies beneath the default of all nodes.
        String node =
                cluster.get(admin.describeCluster().nodes()).iterator().next().idString();
        return of(
                describe(cluster, admin, new ConfigResource(ConfigResource.Type.BROKER, node)),
                ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG,
                Set.of(ConfigSource.DYNAMIC_BROKER_CONFIG));
    }

    private static Config describe(ClusterClient cluster, Admin admin, ConfigResource resource) {
        return cluster.get(admin.describeConfigs(List.of(resource), new DescribeConfigsOptions().includeSynonyms(true))
                        .all())
                .values()
                .iterator()
                .next();
    }

    private static SettingsInForce of(Config config, ConfigSource ownSource, Set<ConfigSource> ignored) {
        SettingsInForce settings = new SettingsInForce(new HashMap<>(), new HashMap<>());
        for (ConfigEntry entry : config.entries()) {
            // The first synonym overrides those that follow.
            for (ConfigSynonym synonym : entry.synonyms()) {
                if (synonym.value() != null && !ignored.contains(synonym.source())) {
                    (synonym.source() == ownSource ? settings.own : settings.inherited)
                            .putIfAbsent(synonym.name(), synonym.value());
                }
            }
        }
        return settings;
    }

    private List<String> losses(
            ConfigChange change, BiFunction<Map<String, String>, Map<String, String>, List<String>> comparison) {
        Map<String, String> changed = new HashMap<>(own);
        changed.keySet().removeAll(change.unset());
        changed.putAll(change.set());
        return comparison.apply(with(own), with(changed));
    }

    private Map<String, String> with(Map<String, String> values) {
        Map<String, String> all = new HashMap<>(inherited);
        all.putAll(values);
        return all;
    }
}
