package io.barnabas.cli.quorum;

import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.shared.CommandFailedException;
import java.io.PrintWriter;
import java.nio.file.Path;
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
        cluster.stop().forEach((node, end) -> out.println("node " + node + " " + end));
    }
}
