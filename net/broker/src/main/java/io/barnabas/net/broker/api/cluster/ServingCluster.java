package io.barnabas.net.broker.api.cluster;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.admin.report.NodeRelease;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.DefaultsReporter;
import io.barnabas.net.broker.api.Proposals;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ApiVersionsResponseData;

/** Raises the feature level through a node that serves. */
record ServingCluster(Broker broker) implements UpdateFeaturesHandler.Cluster {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @Override
    public int nodeId() {
        return broker.nodeId();
    }

    @Override
    public MetadataImage image() {
        return broker.image();
    }

    @Override
    public CompletableFuture<Optional<Integer>> newestLevel(NodeInfo node) {
        return broker.peers()
                .ask(node, NodeRelease.API_VERSION, NodeRelease.question(), TIMEOUT)
                .thenApply(answer -> Optional.of(
                        NodeRelease.of((ApiVersionsResponseData) answer).newestLevel()))
                .exceptionally(_ -> Optional.empty());
    }

    /** The first report of a node's defaults begins those of the new level, which should hold once the request is answered. */
    @Override
    public CompletableFuture<Proposals.Answer> raise(int level) {
        return new Proposals(broker)
                .propose(new MetadataCommand.RaiseFeatureLevel(level))
                .thenCompose(answer -> answer instanceof Proposals.Answer.Failed
                        ? CompletableFuture.completedFuture(answer)
                        : new DefaultsReporter(broker).report().thenApply(_ -> answer));
    }
}
