package io.barnabas.net.broker;

import java.util.Map;

/**
 * Node settings that handlers need, by Kafka's names.
 *
 * @param autoCreateTopics {@code auto.create.topics.enable}
 * @param numPartitions {@code num.partitions}
 * @param maxRequestBytes {@code socket.request.max.bytes}
 * @param maxFetchBytes {@code fetch.max.bytes}
 * @param fetchSessionSlots {@code max.incremental.fetch.session.cache.slots}
 * @param explicit the settings in {@code node.properties}, to which the others have their defaults
 */
public record BrokerSettings(
        boolean autoCreateTopics,
        int numPartitions,
        int maxRequestBytes,
        int maxFetchBytes,
        int fetchSessionSlots,
        Map<String, String> explicit) {}
