package io.barnabas.net.broker.api.cluster;

import io.barnabas.metadata.rules.image.FeatureLevels;
import java.util.Optional;

/**
 * The features of Apache Kafka 4.4 (KIP-584), which its clients, its tools and upgrade scripts ask for. None can be set: each
 * has the level at which Kafka behaves as this cluster does.
 */
enum KafkaFeature {
    /** Kafka's numbers for 3.3-IV3 and 4.4-IV2. Our own formats go by {@link FeatureLevels}. */
    METADATA("metadata.version", 7, 33),
    /** Voters that are added and removed while the quorum runs (KIP-853). */
    KRAFT("kraft.version", 0, 1),
    /** An epoch for each transaction (KIP-890); producers choose their protocol by it. */
    TRANSACTION("transaction.version", 0, 2),
    /** The consumer group protocol (KIP-848). */
    GROUP("group.version", 0, 1),
    /** Leaders that have all committed records, also from outside the ISR (KIP-966), as Raft elects them. */
    ELIGIBLE_LEADER_REPLICAS("eligible.leader.replicas.version", 0, 1),
    /** Share groups (KIP-932). */
    SHARE("share.version", 0, 2),
    /** Streams groups (KIP-1071). */
    STREAMS("streams.version", 0, 1);

    private final String kafkaName;
    private final int min;
    private final int max;

    KafkaFeature(String kafkaName, int min, int max) {
        this.kafkaName = kafkaName;
        this.min = min;
        this.max = max;
    }

    String kafkaName() {
        return kafkaName;
    }

    int min() {
        return min;
    }

    int max() {
        return max;
    }

    /** Returns why a feature cannot be updated to a level; empty when that level is in force. */
    static Optional<String> validationError(String name, int asked) {
        for (KafkaFeature feature : values()) {
            if (feature.kafkaName.equals(name)) {
                return feature.validationError(asked);
            }
        }
        return Optional.of("feature '" + name + "' is unknown; 'kafka-features.sh describe' lists the features");
    }

    private Optional<String> validationError(int asked) {
        if (asked < min || asked > max) {
            return Optional.of(
                    kafkaName + " level " + asked + " is not supported: its levels are " + min + " to " + max);
        }
        return asked == max
                ? Optional.empty()
                : Optional.of(kafkaName + " is at level " + max + " and cannot be downgraded to " + asked);
    }
}
