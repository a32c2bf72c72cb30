package io.barnabas.net.broker.health;

import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.Observation;
import io.barnabas.net.admin.health.rules.Severity;
import io.barnabas.net.admin.message.Nothing;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.common.text.CatchUp;
import io.barnabas.net.common.text.Words;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Asks the quorum's leader which nodes are fetching metadata, and how long that takes. They may not have registered yet. */
public record MetadataSurvey(PeerAccess broker) implements FindingSource {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** A silent leader has a finding of its own, and an earlier release does not know the request. */
    @Override
    public CompletableFuture<List<Finding>> find(CompletableFuture<Observation> observed) {
        return broker.image()
                .node(broker.quorumLeaderId())
                .map(leader -> broker.peers()
                        .ask(leader, AdminApis.METADATA_BACKLOGS, Nothing.INSTANCE, TIMEOUT)
                        .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                        .thenApply(all -> all.nodes().entrySet().stream()
                                .map(node -> finding(node.getKey(), node.getValue()))
                                .toList())
                        .exceptionally(_ -> List.of()))
                .orElseGet(() -> CompletableFuture.completedFuture(List.of()));
    }

    static Finding finding(int node, CatchUp.Trend trend) {
        return new Finding(
                trend.fallsBehind() ? Severity.WARNING : Severity.OK,
                Finding.Kind.METADATA_BEHIND,
                "Node " + node + " is fetching the metadata: " + Words.size(trend.gap()) + " to go, " + trend.inWords()
                        + ".",
                trend.fallsBehind()
                        ? "The node's link or disk is too slow for the rate of offset commits and transactions."
                                + " Make it faster, or commit less often"
                        : "It takes up its duties when it has caught up",
                List.of(node),
                List.of());
    }
}
