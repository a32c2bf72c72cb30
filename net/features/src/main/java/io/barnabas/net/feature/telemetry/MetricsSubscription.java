package io.barnabas.net.feature.telemetry;

import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.common.config.ClientMetricsConfigs;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.Uuid;

/**
 * The metrics that one client reports, by all subscriptions that match it (KIP-714).
 *
 * @param metrics the beginnings of their names
 * @param intervalMs the interval at which the client reports, or asks again when there are no metrics
 */
record MetricsSubscription(List<String> metrics, int intervalMs) {

    private static final String ALL = "*";
    private static final int ASK_AGAIN_MS = 60_000;

    static MetricsSubscription of(MetadataImage image, RequestContext context, Uuid instance) {

        Map<String, String> client = Map.of(
                "client_id", Objects.requireNonNullElse(context.clientId(), ""),
                "client_instance_id", instance.toString(),
                "client_software_name", context.software().softwareName(),
                "client_software_version", context.software().softwareVersion(),
                "client_source_address", context.remote().getAddress().getHostAddress(),
                "client_source_port", Integer.toString(context.remote().getPort()));
        List<Map<String, String>> matching = image.configs().entrySet().stream()
                .filter(entry -> entry.getKey() instanceof ConfigResource.ClientMetrics)
                .map(Map.Entry::getValue)
                .filter(subscription -> ClientMetricsConfigs.matches(subscription, client))
                .toList();
        List<String> metrics = matching.stream()
                .flatMap(subscription -> ClientMetricsConfigs.METRICS.in(subscription).stream())
                .distinct()
                .sorted()
                .toList();
        return new MetricsSubscription(
                metrics.contains(ALL) ? List.of(ALL) : metrics,
                matching.stream()
                        .mapToInt(ClientMetricsConfigs.INTERVAL_MS::in)
                        .min()
                        .orElse(ASK_AGAIN_MS));
    }

    /** The subscription id, the same on every node. A client that reports with another one is told to ask again. */
    int id() {
        return 31 * metrics.hashCode() + intervalMs;
    }
}
