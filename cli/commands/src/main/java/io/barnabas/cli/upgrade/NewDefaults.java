package io.barnabas.cli.upgrade;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.config.rules.DefaultChanges;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.internals.Topic;

/** Reads the settings and topics that {@link DefaultChanges} needs. */
record NewDefaults(ClusterClient cluster, Admin admin) {
    /** Returns a sentence for each default that finishing the upgrade changes. */
    List<String> describe(ClusterReleases releases) {
        if (releases.level() >= DefaultChanges.LEVEL || releases.newest() < DefaultChanges.LEVEL) {
            return List.of();
        }
        if (releases.awaitsUpgrade()) {
            return List.of(
                    "The defaults for replicas change, and the safest retention applies where the nodes' settings differ; see"
                            + " docs/operate/upgrade.md#new-defaults-at-level-11.");
        }
        try {
            return DefaultChanges.of(
                    releases.nodes().keySet().stream().map(this::settingsOf).toList(), pairs());
        } catch (CommandFailedException e) {
            if (!e.isCausedBy(AuthorizationException.class)) {
                throw e;
            }
            return List.of("The defaults for replicas may change, but this user may not describe the settings; see"
                    + " docs/operate/upgrade.md.");
        }
    }

    private Map<String, String> settingsOf(int node) {
        return cluster
                .config(admin, new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(node)))
                .entries()
                .stream()
                .filter(entry -> entry.source() != ConfigEntry.ConfigSource.DEFAULT_CONFIG && entry.value() != null)
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    private List<String> pairs() {
        var names = cluster.get(
                admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
        List<ConfigResource> pairs =
                cluster.ofExistingTopics(admin.describeTopics(names).topicNameValues()).values().stream()
                        .filter(topic -> !topic.name().equals(Topic.GROUP_METADATA_TOPIC_NAME))
                        .filter(topic -> topic.partitions().stream()
                                .anyMatch(partition -> partition.replicas().size() == 2))
                        .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic.name()))
                        .toList();
        return cluster.ofExistingTopics(admin.describeConfigs(pairs).values()).entrySet().stream()
                .filter(topic -> followsDefault(topic.getValue()))
                .map(topic -> topic.getKey().name())
                .sorted()
                .toList();
    }

    private static boolean followsDefault(Config topic) {
        return topic.get(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG).source()
                != ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG;
    }
}
