package io.barnabas.cli.access;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.net.common.text.AmountText;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.jspecify.annotations.Nullable;

/** The limits that quotas can set, by short names and by Kafka's. */
public final class Limits {

    static final String HELP = "The limits are produce and consume (bytes per second), request (percent of one thread's"
            + " time), mutations (partitions created or deleted per second), connections (new connections"
            + " per second from an address) and max-connections (open connections of a user). Kafka's quota names are also accepted.";

    private static final Map<String, String> NAMES = new TreeMap<>(Map.of(
            "produce",
            "producer_byte_rate",
            "consume",
            "consumer_byte_rate",
            "request",
            "request_percentage",
            "mutations",
            "controller_mutation_rate",
            "connections",
            "connection_creation_rate",
            "max-connections",
            "max_connections"));

    private Limits() {}

    public static String shown(String kafkaName) {
        return NAMES.entrySet().stream()
                .filter(name -> name.getValue().equals(kafkaName))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(kafkaName);
    }

    /**
     * Parses the value of a limit, in the units of that limit.
     *
     * @throws IllegalArgumentException when the value is invalid or ambiguous
     */
    public static double value(String name, String text) {
        return AmountText.quota(NAMES.getOrDefault(name, name), text).doubleValue();
    }

    /** Returns the change that sets a limit; null removes it. */
    public static ClientQuotaAlteration.Op change(String name, @Nullable Double value) {
        return new ClientQuotaAlteration.Op(NAMES.getOrDefault(name, name), value);
    }

    static void apply(ClusterClient cluster, Payer payer, List<ClientQuotaAlteration.Op> changes) {
        try (Admin admin = cluster.admin()) {
            cluster.get(admin.alterClientQuotas(List.of(new ClientQuotaAlteration(payer.entity(), changes)))
                    .all());
        }
    }
}
