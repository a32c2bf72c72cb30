package io.barnabas.cli.quorum;

import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.local.LocalNode;
import io.barnabas.net.node.Node;
import io.barnabas.net.node.recovery.RecoveryProgress;
import io.barnabas.net.node.settings.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A node whose start is not expected to finish. */
final class WaitingNode implements AutoCloseable {
    private final CompletableFuture<Node> node = new CompletableFuture<>();
    private final ExecutorService start = Executors.newSingleThreadExecutor();
    private final NodeConfig config;

    WaitingNode(LocalNode files) throws Exception {
        config = NodeConfig.read(files.settings());
        var _ = start.submit(() -> Node.start(config, RecoveryProgress.NONE, node::complete));
    }

    /** Returns the errors of a {@code status} that asks this node, which must be the first: only that one has HTTPS. */
    String status(ClusterFixture cluster) throws IOException {
        Path tls = Files.writeString(
                cluster.authority().resolveSibling("tls.properties"),
                "security.protocol=SSL\nssl.truststore.type=PEM\nssl.truststore.location=" + cluster.authority());
        return cluster.fail("status --http " + config.http().listener() + " --client-config " + tls);
    }

    @Override
    public void close() {
        node.join().close();
        start.close();
    }
}
