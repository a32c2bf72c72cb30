package io.barnabas.net.common.config;

import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The original of a copy, which the copy remembers in its setting {@code follows} as {@code CLUSTER/TOPIC_ID}.
 *
 * @param topicId empty when it is unknown: Kafka has topic ids from 2.8 on, and earlier releases of this command stored none
 */
public record Origin(String clusterId, Optional<String> topicId) {

    public static Origin of(String clusterId, @Nullable Uuid topicId) {
        return new Origin(
                clusterId,
                Optional.ofNullable(topicId)
                        .filter(id -> !id.equals(Uuid.ZERO_UUID))
                        .map(Uuid::toString));
    }

    /** Reads the value of {@code follows}; empty unless the topic is a copy from this cluster. */
    public static Optional<Origin> parse(String clusterId, @Nullable String follows) {
        if (clusterId.equals(follows)) {
            return Optional.of(new Origin(clusterId, Optional.empty()));
        }
        return Optional.ofNullable(follows)
                .filter(value -> value.startsWith(clusterId + "/"))
                .map(value -> new Origin(clusterId, Optional.of(value.substring(clusterId.length() + 1))));
    }

    /** Whether the ids prove that these are two topics. Without both ids only their records can show that. */
    public boolean isAnotherTopicThan(Origin other) {
        return topicId.isPresent() && other.topicId.isPresent() && !topicId.equals(other.topicId);
    }

    @Override
    public String toString() {
        return clusterId + topicId.map(id -> "/" + id).orElse("");
    }
}
