package io.barnabas.net.broker.connection;

import io.barnabas.metadata.rules.SpaceRules;
import io.barnabas.metadata.rules.access.QuotaEntity;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.common.text.PropertiesText;
import io.barnabas.net.common.text.Words;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.ApiMessage;

/** The values that a request has replaced, and their successors, as additions to the lines of {@link ChangeEvents}. */
final class OldValues {

    /** Adds nothing. */
    static final OldValues NONE = new OldValues(Optional.empty(), new CreateTopicsRequestData());

    private final Optional<MetadataImage> before;

    /** The new value for each topic or partition of the request. */
    private final Map<String, String> asked = new HashMap<>();

    OldValues(Optional<MetadataImage> before, ApiMessage request) {
        this.before = before;
        switch (request) {
            case CreateTopicsRequestData create ->
                create.topics().forEach(topic -> {
                    Map<String, String> settings = new HashMap<>();
                    topic.configs().forEach(config -> settings.put(config.name(), config.value()));
                    asked.put(topic.name(), shown(settings));
                });
            case CreatePartitionsRequestData grow ->
                grow.topics().forEach(topic -> asked.put(topic.name(), Integer.toString(topic.count())));
            case AlterPartitionReassignmentsRequestData move ->
                move.topics()
                        .forEach(topic -> topic.partitions()
                                .forEach(one -> asked.put(
                                        topic.name() + ":" + one.partitionIndex(),
                                        Objects.toString(one.replicas(), "cancelled"))));
            default -> {}
        }
    }

    private static String shown(Map<String, String> settings) {
        Map<String, String> sorted = new TreeMap<>(settings);
        sorted.replaceAll(OldValues::shown);
        return sorted.toString();
    }

    private static String shown(String key, String value) {
        return PropertiesText.isSecret(key.toLowerCase(Locale.ROOT)) ? ChangeLog.SECRET : value;
    }

    String ofNewTopic(CreatableTopicResult topic) {
        return before.isEmpty()
                ? ""
                : " (" + (topic.numPartitions() > 0 ? Words.count(topic.numPartitions(), "partition") + ", " : "")
                        + "settings " + asked.get(topic.name()) + ")";
    }

    String ofTopic(String name) {
        return topic(name)
                .map(topic -> " (had " + Words.count(topic.partitions().size(), "partition") + ", settings "
                        + shown(topic.configs()) + ")")
                .orElse("");
    }

    String ofPartitions(String name) {
        return topic(name)
                .map(topic ->
                        " to " + asked.get(name) + " (was " + topic.partitions().size() + ")")
                .orElse("");
    }

    String ofReplicas(String name, int number) {
        return topic(name)
                .flatMap(topic -> topic.partition(number))
                .map(partition -> " to " + asked.get(name + ":" + number) + " (was " + partition.replicas() + ")")
                .orElse("");
    }

    private Optional<TopicInfo> topic(String name) {
        return before.flatMap(image -> image.topic(name));
    }

    String ofSetting(byte type, String name, String key) {
        return settings(type, name)
                .map(settings -> was(Optional.ofNullable(settings.get(key)).map(value -> shown(key, value))))
                .orElse("");
    }

    /** Whether unsetting leaves a topic's setting as it is, because its space has a range for it. */
    boolean staysSet(byte type, String name, String key) {
        return Type.forId(type) == Type.TOPIC
                && before.filter(image -> image.topic(name)
                                .filter(topic -> SpaceRules.isRanged(image, topic, key))
                                .isPresent())
                        .isPresent();
    }

    Stream<String> ofSettings(byte type, String name) {
        return settings(type, name).map(settings -> "they were " + shown(settings)).stream();
    }

    private Optional<Map<String, String>> settings(byte type, String name) {
        return before.flatMap(image -> switch (Type.forId(type)) {
            case TOPIC -> image.topic(name).map(TopicInfo::configs);
            case GROUP -> Optional.of(image.settingsOf(new ConfigResource.Group(name)));
            case CLIENT_METRICS -> Optional.of(image.settingsOf(new ConfigResource.ClientMetrics(name)));
            case BROKER ->
                Optional.of(
                        name.matches("\\d{1,9}")
                                ? NodeOverrides.of(image, Integer.parseInt(name))
                                : NodeOverrides.ofAll(image));
            default -> Optional.empty();
        });
    }

    String ofQuota(AlterClientQuotasRequestData.EntryData entry, String key) {
        Map<String, Optional<String>> parts = new HashMap<>();
        entry.entity().forEach(part -> parts.put(part.entityType(), Optional.ofNullable(part.entityName())));
        return before.map(image -> was(Optional.ofNullable(image.security()
                                .quotas()
                                .limits()
                                .getOrDefault(new QuotaEntity(parts), Map.of())
                                .get(key))
                        .map(value ->
                                BigDecimal.valueOf(value).stripTrailingZeros().toPlainString())))
                .orElse("");
    }

    static String was(Optional<String> value) {
        return " (was " + value.orElse("not set") + ")";
    }
}
