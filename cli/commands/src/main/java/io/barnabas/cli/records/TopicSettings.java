package io.barnabas.cli.records;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** The settings of one topic, asked for when the first is needed. */
final class TopicSettings {

    private final ClusterClient cluster;
    private final String topic;
    private @Nullable Config config;

    TopicSettings(ClusterClient cluster, String topic) {
        this.cluster = cluster;
        this.topic = topic;
    }

    /** The value of a setting; empty when the user may not see the topic's settings. */
    Optional<String> get(String key) {
        if (config == null) {
            config = describe();
        }
        return Optional.ofNullable(config.get(key)).map(ConfigEntry::value).map(String::strip);
    }

    private Config describe() {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try (Admin admin = cluster.admin()) {
            return cluster.config(admin, resource);
        } catch (CommandFailedException e) {
            return new Config(List.of());
        }
    }
}
