package io.barnabas.net.broker.metrics;

import io.barnabas.log.metrics.FailoverCause;
import io.barnabas.log.metrics.LogMetrics;
import io.barnabas.net.broker.network.rules.NetworkState;
import io.barnabas.net.broker.network.rules.RouteState;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The metrics of this node's routes to other nodes, and of failovers. */
final class NetworkMetrics {

    private NetworkMetrics() {}

    static List<MetricSnapshot> of(NetworkState network, LogMetrics log) {
        Family reachable = new Family(Metric.PEER_REACHABLE);
        Family large = new Family(Metric.PEER_LARGE_PACKETS_LOST);
        network.routes()
                .reports()
                .getOrDefault(network.routes().self(), Map.of())
                .forEach((node, route) -> {
                    reachable.add(route.metadata() == RouteState.BAD ? 0 : 1, node.toString(), "metadata");
                    reachable.add(route.replication() == RouteState.BAD ? 0 : 1, node.toString(), "replication");
                    large.add(route.largePackets() == RouteState.BAD ? 1 : 0, node.toString());
                });
        Family roundTrip = new Family(Metric.PEER_ROUND_TRIP);
        Family clock = new Family(Metric.PEER_CLOCK_OFFSET);
        network.timings().forEach((node, timing) -> {
            roundTrip.add(timing.roundTripNs() / 1e9, node.toString());
            clock.add(timing.clockAheadMs() / 1e3, node.toString());
        });
        Family failovers = new Family(Metric.FAILOVERS);
        for (FailoverCause cause : FailoverCause.values()) {
            failovers.add((double) log.failovers(cause), cause.name().toLowerCase(Locale.ROOT));
        }
        return List.of(
                reachable.snapshot(), large.snapshot(), roundTrip.snapshot(), clock.snapshot(), failovers.snapshot());
    }
}
