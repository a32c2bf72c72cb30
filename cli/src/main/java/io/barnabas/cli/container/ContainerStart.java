package io.barnabas.cli.container;

import io.barnabas.cli.quorum.Formatting;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Shutdown;
import io.barnabas.cli.start.NodeStart;
import io.barnabas.net.common.text.Controls;
import io.barnabas.net.node.Preloading;
import io.barnabas.net.node.container.ContainerFiles;
import io.barnabas.net.node.container.LocalContainer;
import io.barnabas.net.node.container.rules.ContainerSettings;
import io.barnabas.net.node.container.rules.Outcome;
import io.barnabas.net.node.data.ClusterId;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs a node by the variables and mounts of its container, for {@code conf/container/run}. */
public final class ContainerStart {

    /** Not a command for users, and unknown to picocli, which would slow the start. */
    private static final List<String> ARGUMENTS = List.of("node", "start", "--container");

    private final PrintStream out;
    private final PrintStream err;

    public ContainerStart(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    /** A variable gives an invalid cluster id. The exit code is that of a wrong call, as for {@code --cluster-id}. */
    public static final class InvalidClusterIdException extends IllegalArgumentException {

        private static final long serialVersionUID = 1L;

        InvalidClusterIdException(String id) {
            super(Formatting.invalidClusterId(id));
        }
    }

    /** Recognises the arguments of the start script; empty for all others. */
    public static Optional<Runnable> ofArguments(String... arguments) {
        return ARGUMENTS.equals(List.of(arguments)) ? Optional.of(ContainerStart::run) : Optional.empty();
    }

    private static void run() {
        Preloading.begin(Shutdown::isUnderWay);
        Map<String, String> variables = System.getenv();
        new ContainerStart(System.out, System.err)
                .prepare(ContainerSettings.of(variables, new LocalContainer(variables)))
                .run();
    }

    /**
     * Prints the warnings, writes the files, and returns the node to run.
     *
     * @throws CommandFailedException with the reason when the node must not start
     */
    public NodeStart prepare(Outcome outcome) {
        outcome.warnings().forEach(this::warn);
        // Not a switch over the types: that would generate a class at each start, which the AOT cache cannot hold.
        if (outcome instanceof Outcome.Refused refused) {
            throw new CommandFailedException(refused.reason());
        }
        return write((Outcome.Start) outcome);
    }

    private NodeStart write(Outcome.Start start) {
        String clusterId = start.clusterId().orElse(null);
        if (clusterId != null && !ClusterId.isValid(clusterId)) {
            throw new InvalidClusterIdException(clusterId);
        }
        try {
            ContainerFiles.write(start, this::warn);
        } catch (IOException e) {
            throw new CommandFailedException("cannot write the node's startup files: " + e, e);
        }
        return new NodeStart(Path.of(start.settingsFile()), start.format(), clusterId, () -> announce(start.serving()));
    }

    private void announce(Outcome.Serving serving) {
        try {
            Files.write(Path.of(serving.marker()), new byte[0]);
        } catch (IOException ignored) {
            // A read-only container cannot record its first start, and formats new directories at every start.
        }
        serving.lines().forEach(out::println);
    }

    private void warn(String text) {
        err.println("barnabas: " + Controls.shown(text));
    }
}
