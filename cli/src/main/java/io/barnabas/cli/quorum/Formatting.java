package io.barnabas.cli.quorum;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.config.Voter;
import io.barnabas.net.node.data.ClusterId;
import io.barnabas.net.node.data.DataDirectories;
import io.barnabas.net.node.data.DataDirectory;
import io.barnabas.net.node.data.DataDirectoryException;
import io.barnabas.net.node.settings.NodeConfig;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** The formatting of a node's data directories, for the commands that do it. */
public final class Formatting {

    private Formatting() {}

    /** Refuses a value of {@code --cluster-id} that is no cluster id. */
    public static void requireValid(CommandSpec spec, @Nullable String clusterId) {
        if (clusterId != null && !ClusterId.isValid(clusterId)) {
            throw new ParameterException(spec.commandLine(), invalidClusterId(clusterId));
        }
    }

    /** Returns the message for a text that is not a valid cluster id. */
    public static String invalidClusterId(String text) {
        return "'" + text + "' is not a valid cluster id; expected " + ClusterId.ALLOWED
                + ". To generate an id, omit --cluster-id on the first node";
    }

    /**
     * Formats the directories that are not formatted, and prints a line for each.
     *
     * @param clusterId null for the id that the directories have, or else a new one
     */
    public static void format(NodeConfig node, @Nullable String clusterId, PrintWriter out)
            throws DataDirectoryException {
        Optional<String> present = DataDirectories.identityOf(node).map(DataDirectory.Identity::clusterId);
        String id = clusterId == null ? present.orElseGet(() -> newCluster(node)) : clusterId;
        List<Path> fresh = DataDirectories.format(node, id);
        for (Path directory : node.dataDirectories()) {
            out.println((fresh.contains(directory) ? "Formatted " : "Already formatted: ") + directory + " for node "
                    + node.nodeId() + " of cluster " + id);
        }
    }

    private static String newCluster(NodeConfig node) {
        List<Voter> voters = node.raft().voters();
        if (voters.size() > 1) {
            return ClusterId.ofVoters(voters);
        }
        if (!node.isVoter()) {
            throw new CommandFailedException(
                    "quorum.voters lists a different node, so the cluster already exists. Join it with"
                            + " 'barnabas quorum format --join HOST:PORT', using a client address, or specify its id"
                            + " with --cluster-id");
        }
        return ClusterId.random();
    }
}
