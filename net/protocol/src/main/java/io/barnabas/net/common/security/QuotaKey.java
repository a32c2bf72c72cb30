package io.barnabas.net.common.security;

import io.barnabas.metadata.rules.access.QuotaEntity;
import io.barnabas.net.common.text.HostText;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The kinds of quotas, with Kafka's names for them. */
public enum QuotaKey {
    /** Bytes of Produce requests per second. */
    PRODUCED("producer_byte_rate", false),
    /** Bytes of records in Fetch responses per second. */
    CONSUMED("consumer_byte_rate", false),
    /** Percent of the time of one thread. */
    WORK("request_percentage", false),
    /** Partitions that are created or deleted per second. */
    MUTATIONS("controller_mutation_rate", false),
    /** New connections per second. */
    CONNECTIONS("connection_creation_rate", true),
    /** Open connections of a user. Kafka has no such quota. */
    OPEN_CONNECTIONS("max_connections", false);

    private final String kafkaName;
    private final boolean ofAddresses;

    QuotaKey(String kafkaName, boolean ofAddresses) {
        this.kafkaName = kafkaName;
        this.ofAddresses = ofAddresses;
    }

    public String kafkaName() {
        return kafkaName;
    }

    /** Returns the quota of that name, if it applies to the entity: a user and client, or an address. */
    public static Optional<QuotaKey> named(String name, QuotaEntity entity) {
        boolean isAddress = entity.parts().containsKey(QuotaEntity.IP);
        return Stream.of(values())
                .filter(key -> key.kafkaName.equals(name) && key.ofAddresses == isAddress)
                .filter(key ->
                        key != OPEN_CONNECTIONS || entity.parts().keySet().equals(Set.of(QuotaEntity.USER)))
                .findFirst();
    }

    /** Returns why a quota for this part of an entity can never match a client; empty when it can. */
    public static Optional<String> validationErrorAsNew(String entityType, @Nullable String name) {
        return entityType.equals(QuotaEntity.IP) && name != null
                ? HostText.addressError(name).map(reason -> "the quota can never match: " + reason)
                : Optional.empty();
    }
}
