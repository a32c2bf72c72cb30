package io.barnabas.cli.quorum;

import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.LocalNode;
import io.barnabas.cli.shared.CommandFailedException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Stops a local cluster. */
@Command(
        name = "stop",
        description = "Stop the nodes of a local cluster and keep their data.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas quorum stop --dir my-cluster"})
final class QuorumStopCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Option(names = "--dir", paramLabel = "DIR", required = true, description = "The cluster's directory.")
    private Path directory;

    @Override
    public void run() {
        LocalCluster cluster = LocalCluster.find(directory)
                .orElseThrow(() -> new CommandFailedException("there is no local cluster in " + directory));
        PrintWriter out = spec.commandLine().getOut();
        List<LocalNode> running = cluster.nodes().stream()
                .filter(node -> node.process().isPresent())
                .toList();
        cluster.stop().forEach((node, end) -> out.println("node " + node + " " + end));
        out.flush();
        List<Integer> unclean = running.stream()
                .filter(LocalNode::needsJournal)
                .map(LocalNode::id)
                .toList();
        if (!unclean.isEmpty()) {
            throw new CommandFailedException(
                    "nodes " + unclean
                            + " stopped without a checkpoint; see their logs. Their next start recovers records from the journal");
        }
    }
}
