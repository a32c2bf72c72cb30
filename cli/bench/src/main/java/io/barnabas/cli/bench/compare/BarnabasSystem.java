package io.barnabas.cli.bench.compare;

import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.LocalNode;
import io.barnabas.cli.local.NodeProcess;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs nodes of this distribution, or of another release. */
public final class BarnabasSystem implements ComparedSystem {

    static final String NAME = "Barnabas";

    private final Map<String, String> settings;
    private final boolean secure;
    /** The launcher of the other release; empty for this distribution. */
    private final Optional<Path> launcher;

    /**
     * Creates a system whose nodes are created for each turn.
     *
     * @param settings added to those of a local cluster
     * @param secure whether clients speak TLS and log in, and nodes speak TLS to each other
     */
    public BarnabasSystem(Map<String, String> settings, boolean secure) {
        this(settings, secure, Optional.empty());
    }

    private BarnabasSystem(Map<String, String> settings, boolean secure, Optional<Path> launcher) {
        this.settings = settings;
        this.secure = secure;
        this.launcher = launcher;
    }

    /** Returns a system whose nodes run the release that was unpacked in a directory. */
    public static BarnabasSystem earlier(Path home, Map<String, String> settings, boolean secure) {
        Path launcher = home.resolve("bin").resolve("barnabas").toAbsolutePath();
        if (!Files.isExecutable(launcher)) {
            throw new CommandFailedException("there is no distribution at " + home + ": it has no bin/barnabas");
        }
        return new BarnabasSystem(settings, secure, Optional.of(launcher));
    }

    @Override
    public String name() {
        return launcher.isPresent() ? "earlier release" : NAME;
    }

    @Override
    public Layout layOut(Path directory, List<Integer> ports) {
        LocalCluster cluster = LocalCluster.create(directory, ports.size(), ports.getFirst(), secure);
        try {
            for (LocalNode node : cluster.nodes()) {
                Files.writeString(node.settings(), LocalCluster.lines(settings), StandardOpenOption.APPEND);
            }
        } catch (IOException e) {
            throw new CommandFailedException("cannot write the settings: " + Failures.line(e), e);
        }
        return id -> {
            LocalNode node = cluster.node(id);
            return launcher.map(program -> NodeProcess.start(
                            id,
                            new InetSocketAddress(LocalCluster.HOST, ports.get(id - 1)),
                            node.log(),
                            List.of(
                                    program.toString(),
                                    "node",
                                    "start",
                                    "--config",
                                    node.settings().toString())))
                    .orElseGet(node::start);
        };
    }
}
