package io.barnabas.cli.shared;

import io.barnabas.net.common.config.ScheduleNames;
import io.barnabas.net.common.config.Setting;
import io.barnabas.net.common.config.TopicConfigs;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.Topic;

/** Finds the schedule topics of a cluster, by their settings: an ordinary topic may have such a name too. */
public record Schedules(ClusterClient cluster, Admin admin) {

    /** Returns the target of a schedule topic; empty for other topics, and when the user may not see the settings. */
    public Optional<String> targetOf(String topic) {
        return ScheduleNames.targetName(topic)
                .filter(_ -> setting(topic, TopicConfigs.DELAY_SCHEDULE).orElse(false));
    }

    public boolean contains(String topic) {
        return Topic.isValid(topic) && targetOf(topic).isPresent();
    }

    /** Whether a topic has {@code delay.enable}; empty when it is missing, or the user may not see its settings. */
    public Optional<Boolean> isEnabled(String topic) {
        return setting(topic, TopicConfigs.DELAY_ENABLE);
    }

    /**
     * Returns the name of a topic's schedule topic.
     *
     * @throws CommandFailedException when it has none
     */
    public String require(String topic) {
        try {
            cluster.topic(admin, topic);
        } catch (CommandFailedException e) {
            // Kafka's own message does not name the topic.
            throw e.isCausedBy(AuthorizationException.class)
                    ? new CommandFailedException(
                            "authorization failed: this user is not authorized to describe topic '" + topic + "'", e)
                    : e;
        }
        String name = ScheduleNames.nameFor(topic);
        if (!cluster.get(admin.listTopics().names()).contains(name)
                || !setting(name, TopicConfigs.DELAY_SCHEDULE).orElse(true)) {
            throw new CommandFailedException(targetOf(topic)
                    .map(target -> "'" + topic + "' is a schedule topic; specify the topic that it belongs to, '"
                            + target + "'")
                    .orElseGet(() -> "delayed delivery is not enabled for topic '" + topic
                            + "'; enable it with 'barnabas config set topic:" + topic + " delay.enable=true'"));
        }
        return name;
    }

    private Optional<Boolean> setting(String topic, Setting<Boolean> setting) {
        try {
            ConfigEntry entry = cluster.config(admin, new ConfigResource(ConfigResource.Type.TOPIC, topic))
                    .get(setting.name());
            return Optional.of(entry != null && Boolean.parseBoolean(entry.value()));
        } catch (CommandFailedException e) {
            if (e.isCausedBy(AuthorizationException.class) || e.isCausedBy(UnknownTopicOrPartitionException.class)) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
