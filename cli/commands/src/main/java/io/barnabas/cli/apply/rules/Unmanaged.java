package io.barnabas.cli.apply.rules;

import io.barnabas.net.common.config.DynamicKeys;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.text.PropertiesText;
import io.barnabas.net.schema.rules.Subject;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The topics and settings that are never exported, set by a file, or removed because a file lacks them. */
public final class Unmanaged {

    private static final Map<String, String> OF_ONE_CLUSTER = Map.of(
            TopicConfigs.FOLLOWS.name(), "'barnabas follow' sets it",
            TopicConfigs.DELAY_SCHEDULE.name(), "the cluster creates a schedule topic for a topic with delay.enable",
            TopicConfigs.LEADER_THROTTLED_REPLICAS.name(), "it throttles a move",
            TopicConfigs.FOLLOWER_THROTTLED_REPLICAS.name(), "it throttles a move",
            DynamicKeys.LEADER_THROTTLED_RATE.name(), "it throttles a move",
            DynamicKeys.FOLLOWER_THROTTLED_RATE.name(), "it throttles a move",
            DynamicKeys.STORAGE_URL.name(), "set it with 'barnabas config set nodes storage.url=URL'",
            DynamicKeys.TABLE_URL.name(), "set it with 'barnabas config set nodes table.url=URL'");

    private Unmanaged() {}

    /** Returns why a file cannot have a setting; empty when it can. */
    public static Optional<String> reason(String key) {
        if (PropertiesText.isSecret(key) && !key.endsWith(".ms")) {
            return Optional.of(
                    key + " is a secret, which does not belong in this file; set it with 'barnabas config set'");
        }
        return Optional.ofNullable(OF_ONE_CLUSTER.get(key))
                .map(advice -> key + " is specific to one cluster and does not belong in this file: " + advice);
    }

    /** Whether a topic is the cluster's own. */
    public static boolean isInternalTopic(String name) {
        return name.startsWith("__") || name.equals("_schemas");
    }

    /** Whether a subject is named after a {@link #isKeptTopic kept topic}. */
    static boolean isKeptSubject(String name) {
        Subject subject = Subject.parse(name);
        return !subject.topic().equals(subject.name()) && isKeptTopic(subject.topic());
    }

    /** Whether a topic is named as those that tools, Kafka Streams and dead letter queues create, so that no file need list it. */
    static boolean isKeptTopic(String name) {
        return name.startsWith("_")
                || name.startsWith("dlq.")
                || Stream.of(
                                "-changelog",
                                "-repartition",
                                "-subscription-registration-topic",
                                "-subscription-response-topic")
                        .anyMatch(name::endsWith);
    }
}
