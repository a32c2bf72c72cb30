package io.barnabas.cli.demo;

import io.barnabas.cli.local.FreePorts;
import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.LocalNode;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.FileTree;
import io.barnabas.cli.shared.Program;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Demonstrates Barnabas in half a minute, on a real cluster of three processes. */
@Command(
        name = "demo",
        description = {
            "Run a demo that starts three nodes, loads 5,000 flight records, kills a partition leader and"
                    + " checks every record.",
            "The demo needs no options. It removes its cluster at the end unless --keep is given."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas demo", "  barnabas demo --keep --dir my-demo"})
public final class DemoCommand implements Runnable {

    private static final int NODES = 3;
    private static final int PREFERRED_PORT = LocalCluster.USUAL_PORT;
    private static final String[] NEXT = {
        "barnabas topic create orders --partitions 6 --replication-factor 3",
        "echo 'a:1' | barnabas produce orders --key-separator :",
        "barnabas partition tail orders --from beginning"
    };

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "The directory for the data, settings and logs of the nodes (default: a new directory).")
    private Optional<Path> directory = Optional.empty();

    @Option(names = "--keep", description = "Leave the cluster running.")
    private boolean keep;

    @Override
    public void run() {
        PrintWriter out = spec.commandLine().getOut();
        Path home = directory.orElseGet(DemoCommand::temporary);
        if (LocalCluster.find(home).isPresent()) {
            throw new CommandFailedException(home + " already contains a cluster; choose another --dir");
        }
        int port = FreePorts.run(PREFERRED_PORT, NODES)
                .orElseThrow(() -> new CommandFailedException("found no three free ports above " + PREFERRED_PORT));
        LocalCluster cluster = LocalCluster.create(home, NODES, port);
        Thread onInterrupt = new Thread(() -> cluster.nodes().forEach(LocalNode::kill), "demo-cleanup");
        Runtime.getRuntime().addShutdownHook(onInterrupt);
        boolean passed = false;
        try {
            new Demo(cluster, out).run();
            passed = true;
        } finally {
            if (!keep || !passed) {
                cluster.stop();
            }
            Runtime.getRuntime().removeShutdownHook(onInterrupt);
            if (!passed) {
                spec.commandLine().getErr().println("The nodes' logs are kept in " + home);
            }
        }
        if (keep) {
            out.println("The cluster is still running at " + cluster.bootstrap() + ". Try next:");
            print(out, cluster.commands(NEXT));
            print(out, List.of(Program.line("barnabas quorum stop --dir " + Program.quoted(home))));
        } else {
            out.println("Try next:");
            print(out, List.of(Program.line("barnabas quorum bootstrap --local 3 --dir my-cluster")));
            print(out, Stream.of(NEXT).map(Program::line).toList());
            if (directory.isEmpty()) {
                FileTree.delete(home);
            }
        }
        out.flush();
    }

    private static void print(PrintWriter out, List<String> commands) {
        commands.forEach(command -> out.println("  " + command));
    }

    private static Path temporary() {
        try {
            return Files.createTempDirectory("barnabas-demo-");
        } catch (IOException e) {
            throw new CommandFailedException("cannot create a directory for the demo: " + e.getMessage(), e);
        }
    }
}
