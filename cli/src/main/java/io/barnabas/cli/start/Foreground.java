package io.barnabas.cli.start;

import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.LocalNode;
import io.barnabas.cli.local.NodeJoin;
import io.barnabas.cli.local.NodeProcess;
import io.barnabas.cli.local.NodeWait;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Program;
import io.barnabas.cli.shared.ProgressWait;
import io.barnabas.cli.shared.Shutdown;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The nodes that one {@code barnabas start} runs, and stops when it ends. Its directory may have those of others too. */
final class Foreground {

    private static final long LOOK_MS = 200;

    private final Path directory;
    private final ProgressWait progressWait;
    private final PrintWriter out;
    private final List<LocalNode> nodes = new CopyOnWriteArrayList<>();

    Foreground(Path directory, ProgressWait progressWait, PrintWriter out) {
        this.directory = directory;
        this.progressWait = progressWait;
        this.out = out;
    }

    /** Launches nodes that do not run. On return other commands see that they run. */
    List<NodeProcess> launch(List<LocalNode> stopped) {
        LocalCluster launched = new LocalCluster(directory, stopped);
        if (nodes.isEmpty() && !stopped.isEmpty()) {
            Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop"));
        }
        nodes.addAll(stopped);
        List<NodeProcess> processes = launched.launch();
        processes.forEach(NodeProcess::awaitJava);
        return processes;
    }

    void awaitServing(List<NodeProcess> launched) {
        new NodeWait(progressWait).untilServing(launched);
        nodes.forEach(NodeJoin::finish);
    }

    /** @param all all nodes in the directory that may run */
    void greet(LocalCluster all) {
        LocalCluster own = new LocalCluster(directory, List.copyOf(nodes));
        out.println("Barnabas serves Kafka clients at " + own.bootstrap());
        out.println((nodes.size() == 1 ? "Node:    " : "Nodes:   ")
                + nodes.stream().map(node -> Integer.toString(node.id())).collect(Collectors.joining(", ")));
        out.println("Console: " + own.console());
        out.println("Schema registry: " + own.schemaRegistry());
        if (!nodes.getFirst().site().isLoopback()) {
            out.println("Ports:   " + own.ports());
        }
        if (all.isSecure()) {
            out.println(all.login()
                    .map(file -> "User admin: " + file)
                    .orElse("Commands authenticate with --client-config FILE; 'barnabas user add"
                            + " --save' writes such a file"));
        }
        own.portWarnings().forEach(warning -> out.println("warning: " + warning));
        out.println("Data:    " + directory.toAbsolutePath());
        out.println();
        out.println("Try in another terminal:");
        all.commands("echo hello | barnabas produce greetings", "barnabas partition tail greetings --from beginning")
                .forEach(line -> out.println("  " + line));
        out.println();
        out.println("Press Ctrl-C to stop.");
        out.flush();
    }

    private void stop() {
        new LocalCluster(directory, List.copyOf(nodes)).stop();
        out.println();
        out.println("Stopped. Run the same command to start again with the data in " + directory + ".");
        out.flush();
    }

    /** Waits until the process is told to stop, or no node is left. When one node ends, the others go on. */
    void await() {
        List<LocalNode> running = new ArrayList<>(nodes);
        try {
            while (true) {
                TimeUnit.MILLISECONDS.sleep(LOOK_MS);
                for (LocalNode node : List.copyOf(running)) {
                    if (node.process().isEmpty() && !Shutdown.comes()) {
                        running.remove(node);
                        ended(node, running.isEmpty());
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void ended(LocalNode node, boolean wasLast) {
        String what = "node " + node.id() + " has exited; see " + node.log() + " for the cause";
        if (wasLast) {
            throw new CommandFailedException(what);
        }
        out.println(what + ". The other nodes keep running. To start the node again:");
        out.println("  " + Program.line("barnabas node start --config " + Program.quoted(node.settings())));
        out.flush();
    }
}
