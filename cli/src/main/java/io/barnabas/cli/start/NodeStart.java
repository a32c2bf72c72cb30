package io.barnabas.cli.start;

import io.barnabas.cli.local.HangProofAppender;
import io.barnabas.cli.local.LocalNode;
import io.barnabas.cli.quorum.Formatting;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Shutdown;
import io.barnabas.cli.shared.StandardOutput;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.node.DnsCache;
import io.barnabas.net.node.Node;
import io.barnabas.net.node.NodeStartException;
import io.barnabas.net.node.Preloading;
import io.barnabas.net.node.data.DataDirectories;
import io.barnabas.net.node.data.DataDirectory;
import io.barnabas.net.node.data.DataDirectoryException;
import io.barnabas.net.node.settings.InvalidNodeConfigException;
import io.barnabas.net.node.settings.NodeConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Runs a node in this process until it is told to stop.
 *
 * @param format whether to format the data directories first if none of them is
 * @param clusterId the id for formatting; null for a derived or a new one
 * @param onServing runs once the node serves on all its ports
 */
public record NodeStart(
        Path config, boolean format, @Nullable String clusterId, Runnable onServing) implements Runnable {

    /** A constant, so that the AOT cache has this lambda whichever way its training starts the node. */
    private static final Runnable NOTHING = () -> {};

    NodeStart(Path config, boolean format, @Nullable String clusterId) {
        this(config, format, clusterId, NOTHING);
    }

    @Override
    public void run() {
        run(StandardOutput.open());
    }

    void run(PrintWriter out) {
        Preloading.begin(Shutdown::isUnderWay);
        DnsCache.shorten();
        LocalNode.noteStartByHand(config);
        try {
            NodeConfig node = NodeConfig.read(config);
            if (format) {
                formatIfNew(node, out);
            }
            HangProofAppender.install(LoggerFactory.getILoggerFactory());
            Node.runForeground(node, onServing);
        } catch (NodeStartException | InvalidNodeConfigException | DataDirectoryException | IOException e) {
            throw new CommandFailedException(Causes.message(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted", e);
        }
    }

    private void formatIfNew(NodeConfig node, PrintWriter out) throws DataDirectoryException {
        Optional<String> present = DataDirectories.identityOf(node).map(DataDirectory.Identity::clusterId);
        if (present.isEmpty()) {
            Formatting.format(node, clusterId, out);
        } else if (clusterId != null && !present.get().equals(clusterId)) {
            out.println("The cluster id " + clusterId + " is ignored: the data belongs to cluster " + present.get());
        }
        out.flush();
    }
}
