package io.barnabas.cli.local;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Program;
import io.barnabas.net.node.recovery.StoredEpoch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The nodes of a directory that may run. Nodes that a recovery of the quorum has shut out must not: together they could serve
 * clients as a second cluster. Nodes whose data were erased cannot.
 *
 * @param nodes those that may run, or do already
 * @param warnings for each of the others, why it is left out and what to do
 */
public record StartableNodes(Path directory, List<LocalNode> nodes, List<String> warnings) {

    public static StartableNodes of(LocalCluster all) {
        try {
            Map<LocalNode, StoredEpoch> epochs = new LinkedHashMap<>();
            for (LocalNode node : all.nodes()) {
                epochs.put(node, StoredEpoch.of(node.config()));
            }
            Optional<String> clusterId = all.nodes().stream()
                    .flatMap(node -> node.clusterId().stream())
                    .findFirst();
            StartableNodes found = new StartableNodes(all.directory(), new ArrayList<>(), new ArrayList<>());
            for (Map.Entry<LocalNode, StoredEpoch> entry : epochs.entrySet()) {
                LocalNode node = entry.getKey();
                Optional<String> excluding = entry.getValue().excludingRecovery(epochs.values());
                if (excluding.isPresent()) {
                    found.warnings.add(shutOut(node, excluding.get()));
                } else if (clusterId.isPresent() && node.clusterId().isEmpty()) {
                    found.warnings.add(erased(node, clusterId.get()));
                } else {
                    found.nodes.add(node);
                }
            }
            return found;
        } catch (IOException e) {
            throw new CommandFailedException("cannot read " + all.directory() + ": " + Failures.line(e), e);
        }
    }

    private static String shutOut(LocalNode node, String by) {
        return "node " + node.id() + " was not started: it was excluded from its cluster by " + by
                + ". It may hold records that the cluster lacks. To set them aside and use the node again, run '"
                + Program.line(
                        "barnabas quorum rejoin --config " + Program.quoted(node.settings()) + " --to ID@HOST:PORT")
                + "' with the Raft address of a running node; see docs/operate/recover/rival-histories.md";
    }

    private static String erased(LocalNode node, String clusterId) {
        String config = " --config " + Program.quoted(node.settings());
        return "node " + node.id() + " was not started: its data directory is missing or not formatted. If the data is"
                + " permanently lost, run '"
                + Program.line("barnabas quorum format" + config + " --cluster-id " + clusterId)
                + "' and, while the other nodes are running, '" + Program.line("barnabas node start" + config)
                + "'. If a majority of the voters is lost, run '" + Program.line("barnabas quorum recover") + "' first";
    }

    /**
     * Returns the nodes as a cluster.
     *
     * @throws CommandFailedException when there is none
     */
    public LocalCluster cluster() {
        if (nodes.isEmpty()) {
            throw new CommandFailedException("no node in " + directory + " can start:\n" + String.join("\n", warnings));
        }
        return new LocalCluster(directory, nodes);
    }
}
