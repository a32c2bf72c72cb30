package io.barnabas.cli.bench.compare;

import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.LocalNode;
import io.barnabas.cli.local.NodeProcess;
import io.barnabas.cli.local.NodeProgram;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.net.node.data.ClusterId;
import io.barnabas.net.node.data.DataDirectory;
import io.barnabas.net.node.data.DataDirectoryException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs nodes of this distribution, or of another release. */
public final class BarnabasSystem implements ComparedSystem {

    static final String NAME = "Barnabas";

    private static final int VOTERS = 3;
    private static final int METADATA_PORT = 9192;
    private static final int PARTITION_PORT = 9193;

    /** Gives a node the heap that it has on the loopback address. Otherwise it would take the machine for its own. */
    private static final String LOCAL_MEMORY = "BARNABAS_MEMORY_MB=2048";

    private final Map<String, String> settings;
    private final boolean secure;
    /** The launcher of the other release; empty for this distribution. */
    private final Optional<Path> launcher;

    /**
     * Creates a system whose nodes run this distribution.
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
    public ComparedSystem with(Map<String, String> more) {
        Map<String, String> all = new LinkedHashMap<>(settings);
        all.putAll(more);
        return new BarnabasSystem(all, secure, launcher);
    }

    @Override
    public List<String> program() {
        List<String> line =
                new ArrayList<>(List.of("env", "CLASSPATH=" + System.getProperty("java.class.path"), LOCAL_MEMORY));
        line.addAll(launcher.map(program -> List.of(program.toString())).orElseGet(NodeProgram::program));
        return line;
    }

    @Override
    public Layout layOut(Path directory, List<Integer> ports, Hosts hosts) {
        return hosts.isLoopback() ? onLoopback(directory, ports) : onHosts(directory, ports, hosts);
    }

    private Layout onLoopback(Path directory, List<Integer> ports) {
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
                            commandLine(node.settings())))
                    .orElseGet(node::start);
        };
    }

    /** A node is formatted at its first start. One beyond the given ports joins the others. */
    private Layout onHosts(Path directory, List<Integer> ports, Hosts hosts) {
        String clusterId = ClusterId.random();
        String voters = IntStream.rangeClosed(1, Math.min(VOTERS, ports.size()))
                .mapToObj(id -> id + "@" + hosts.host(id) + ":" + METADATA_PORT)
                .collect(Collectors.joining(","));
        return id -> {
            Path home = directory.resolve("node-" + id).toAbsolutePath();
            Path file = home.resolve("node.properties");
            String host = hosts.host(id) + ":";
            int port = ports.getFirst() + id - 1;
            try {
                Files.createDirectories(home);
                Files.writeString(
                        file,
                        LocalCluster.identity(id, voters, host + port, host + METADATA_PORT, host + PARTITION_PORT)
                                + "insecure.listeners=true\n"
                                + LocalCluster.lines(settings));
                DataDirectory.format(home.resolve("data"), new DataDirectory.Identity(clusterId, id));
            } catch (IOException | DataDirectoryException e) {
                throw new CommandFailedException("cannot prepare " + home + ": " + Failures.line(e), e);
            }
            return hosts.start(id, port, home.resolve("node.log"), commandLine(file));
        };
    }

    private List<String> commandLine(Path file) {
        List<String> line = new ArrayList<>(program());
        line.addAll(List.of("node", "start", "--config", file.toString()));
        return line;
    }
}
