package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.codec.Tag;
import java.util.List;
import java.util.Map;

/**
 * The source cluster of a link, and the way to connect to it.
 *
 * @param addresses its bootstrap addresses, each {@code HOST:PORT}
 * @param secretSettings the settings of the Kafka clients, with passwords and private keys. They never leave the nodes.
 */
public record LinkSource(
        @Tag(1) String clusterId,
        @Tag(2) List<String> addresses,
        @Tag(3) Map<String, String> secretSettings) {

    public LinkSource {
        addresses = List.copyOf(addresses);
        secretSettings = Map.copyOf(secretSettings);
    }

    /** Returns the value of {@link Link#FOLLOWS} for a copy of one of its topics, whose id is empty if it has none. */
    public String follows(String sourceTopicId) {
        return sourceTopicId.isEmpty() ? clusterId : clusterId + "/" + sourceTopicId;
    }

    /** Leaves out the settings, since commands and images may be logged. */
    @Override
    public String toString() {
        return "cluster " + clusterId + " at " + String.join(",", addresses);
    }
}
