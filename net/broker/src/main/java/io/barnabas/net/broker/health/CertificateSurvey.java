package io.barnabas.net.broker.health;

import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.health.rules.ClusterCertificates;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.NodeCertificates;
import io.barnabas.net.admin.health.rules.Observation;
import io.barnabas.net.admin.message.Nothing;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.common.text.Controls;
import io.barnabas.net.tls.Certificates;
import io.barnabas.net.tls.RenewedContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Asks all nodes which certificates they have loaded. */
public record CertificateSurvey(PeerAccess broker, Certificates certificates) implements FindingSource {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    /** A trust store may have hundreds of public CAs. */
    private static final int MOST_COMPLAINTS = 10;

    @Override
    public CompletableFuture<List<Finding>> find(CompletableFuture<Observation> observed) {
        return ofCluster().thenApply(ClusterCertificates::findings);
    }

    public NodeCertificates ofThisNode() {
        Optional<RenewedContext.Loaded> loaded = certificates.betweenNodes();
        return new NodeCertificates(
                broker.nodeId(),
                loaded.map(tls -> tls.trusted().ids()).orElse(List.of()),
                loaded.map(tls -> tls.trusted().issuersOf(tls.chain()).ids()).orElse(List.of()),
                certificates.isCurrent(),
                certificates
                        .complaints()
                        .limit(MOST_COMPLAINTS)
                        .map(Controls::line)
                        .toList());
    }

    public CompletableFuture<ClusterCertificates> ofCluster() {
        Map<Integer, CompletableFuture<Optional<NodeCertificates>>> asked = new TreeMap<>();
        broker.image().nodes().forEach((id, node) -> asked.put(id, ask(node)));
        return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                .thenApply(_ -> new ClusterCertificates(
                        asked.values().stream()
                                .flatMap(answer -> answer.join().stream())
                                .toList(),
                        asked.keySet().stream()
                                .filter(id -> Objects.requireNonNull(asked.get(id))
                                        .join()
                                        .isEmpty())
                                .toList()));
    }

    private CompletableFuture<Optional<NodeCertificates>> ask(NodeInfo node) {
        if (node.fenced() && node.id() != broker.nodeId()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return broker.peers()
                .ask(node, AdminApis.NODE_CERTIFICATES, Nothing.INSTANCE, TIMEOUT)
                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .handle((answer, _) -> Optional.ofNullable(answer));
    }
}
