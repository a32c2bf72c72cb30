package io.barnabas.cli.local;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.net.common.config.HostPort;
import io.barnabas.net.common.config.ListenerAddress;
import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.net.common.config.Placeholders;
import io.barnabas.net.common.config.SecurityKeys;
import io.barnabas.net.common.text.PropertiesText;
import io.barnabas.net.node.data.DataDirectories;
import io.barnabas.net.node.data.DataDirectory;
import io.barnabas.net.node.data.DataDirectoryException;
import io.barnabas.net.node.data.OfflineLogs;
import io.barnabas.net.node.recovery.StoredIdentity;
import io.barnabas.net.node.settings.InvalidNodeConfigException;
import io.barnabas.net.node.settings.NodeConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/**
 * One node of a local cluster, running or not.
 *
 * @param id its {@code node.id}
 * @param home its directory
 * @param host the host of its client port
 * @param port its client port
 */
public record LocalNode(int id, Path home, String host, int port) {

    static final String SETTINGS = "node.properties";
    private static final String PID = "node.pid";

    /**
     * The environment variable that names the log file for {@code conf/logback.xml}; without it a node logs to the standard
     * output.
     */
    static final String LOG_FILE = "BARNABAS_LOG_FILE";

    private static final String ROCKSDB_LIBRARY = "ROCKSDB_SHAREDLIB_DIR";

    /** Reads only the id and the listeners, so that a node with an invalid setting can still be stopped. */
    static LocalNode of(Path home) {
        Map<String, String> settings = read(home);
        HostPort address = clientListener(home).address();
        return new LocalNode(
                Integer.parseInt(settings.getOrDefault("node.id", "").strip()),
                home.toAbsolutePath(),
                address.host().isEmpty() || address.isWildcard() ? LocalCluster.HOST : address.host(),
                address.port());
    }

    /** Returns the listener that the node was created with, or else the first. */
    private static ListenerAddress clientListener(Path home) {
        String key = NodeKeys.LISTENERS.name();
        String listeners = read(home).getOrDefault(key, "").strip();
        if (listeners.isEmpty() || NodeKeys.LISTENERS.validationError(listeners).isPresent()) {
            throw new CommandFailedException(
                    home.resolve(SETTINGS) + " does not specify NAME://host:port in 'listeners'");
        }
        List<ListenerAddress> all = NodeKeys.LISTENERS.in(Map.of(key, listeners));
        return all.stream()
                .filter(listener -> listener.name().matches("PLAINTEXT|SASL_SSL"))
                .findFirst()
                .orElse(all.getFirst());
    }

    private static Map<String, String> read(Path home) {
        try {
            return Placeholders.resolve(Utils.propsToStringMap(PropertiesText.read(home.resolve(SETTINGS))))
                    .values();
        } catch (IOException e) {
            throw new CommandFailedException("cannot read " + home.resolve(SETTINGS) + ": " + Failures.line(e), e);
        }
    }

    /** Where it listens to clients. */
    public HostPort address() {
        return new HostPort(host, port);
    }

    /** Returns the site that its settings name. */
    public Site site() {
        String insecure = read(home).getOrDefault(SecurityKeys.INSECURE_LISTENERS.name(), "");
        return new Site(host, config().rack(), Boolean.parseBoolean(insecure.strip()));
    }

    NodeConfig config() {
        try {
            return NodeConfig.read(settings(), _ -> {});
        } catch (IOException | InvalidNodeConfigException e) {
            throw new CommandFailedException(Failures.line(e), e);
        }
    }

    /** Returns all addresses that it listens on when it runs. */
    List<HostPort> addresses() {
        NodeConfig config = config();
        List<HostPort> addresses = new ArrayList<>(List.of(
                config.raft().metadataListener(),
                config.raft().partitionListener(),
                config.http().listener()));
        config.listeners().forEach(listener -> addresses.add(listener.address()));
        config.http().registry().ifPresent(addresses::add);
        return addresses;
    }

    /** Whether its clients use TLS and log in. */
    boolean isSecure() {
        return read(home).getOrDefault("listeners", "").contains("SASL_SSL://") && !isBeingSecured();
    }

    /** Whether it still serves the clients that it had before {@code quorum secure}. */
    boolean isBeingSecured() {
        return read(home).containsKey(SecurityKeys.PENDING.name());
    }

    /** Returns the id of its cluster; empty when its data directory is not formatted. */
    Optional<String> clusterId() {
        try {
            return DataDirectories.identityOf(config()).map(DataDirectory.Identity::clusterId);
        } catch (DataDirectoryException e) {
            throw new CommandFailedException(Failures.line(e), e);
        }
    }

    /** Refuses a node of another cluster. */
    public void requireOf(String cluster) {
        clusterId().filter(own -> !own.equals(cluster)).ifPresent(own -> {
            throw new CommandFailedException(home + " is a node of cluster " + own + ", but --join refers to cluster "
                    + cluster + "; choose another --dir");
        });
    }

    /** Whether its data directory is there, and shows that the metadata quorum has never admitted it. A missing mark alone does not show that. */
    boolean wasNeverAdmitted() {
        return clusterId().isPresent()
                && !StoredIdentity.hasMembership(config().metadataDir())
                && config().logDirs().stream().allMatch(LocalNode::hasNoReplicas);
    }

    /** A directory that is missing or cannot be read may have some. */
    private static boolean hasNoReplicas(Path logDirectory) {
        Path partitions = logDirectory.resolve("partitions");
        try (Stream<Path> replicas = Files.list(partitions)) {
            return replicas.findAny().isEmpty();
        } catch (IOException e) {
            return Files.isDirectory(logDirectory) && Files.notExists(partitions);
        }
    }

    HttpPorts httpPorts() {
        return new HttpPorts(home, read(home));
    }

    public Path settings() {
        return home.resolve(SETTINGS);
    }

    public Path log() {
        return home.resolve("node.log");
    }

    private Path pidFile() {
        return home.resolve(PID);
    }

    /** Starts the node as a process of its own that outlives this one, and records its pid. */
    public NodeProcess start() {
        httpPorts().test();
        // nohup, so that a closed terminal does not end the node; it becomes the node's process itself.
        List<String> line = new ArrayList<>(List.of("nohup"));
        line.addAll(NodeProgram.commandLine(settings()));
        // The class path is no argument: the system cuts long command lines off, and the node is known by its own.
        // A node from a class path unpacks RocksDB's library, by default into /tmp, where a killed one leaves it.
        Map<String, String> environment = Map.of(
                "CLASSPATH",
                System.getProperty("java.class.path"),
                ROCKSDB_LIBRARY,
                System.getenv().getOrDefault(ROCKSDB_LIBRARY, home.toString()),
                LOG_FILE,
                log().toString());
        ProcessHandle process = NodeProcess.launch(line, environment, log()).toHandle();
        writePid(process);
        return running(process);
    }

    private void writePid(ProcessHandle process) {
        try {
            Files.writeString(pidFile(), process.pid() + "\n");
        } catch (IOException e) {
            throw new CommandFailedException("cannot write " + pidFile() + ": " + Failures.line(e), e);
        }
    }

    private NodeProcess running(ProcessHandle process) {
        return new NodeProcess(
                id, new InetSocketAddress(host, port), this::usesTls, this::awaitsUpgrade, log(), process);
    }

    /** A node records the level in its directory before it serves. */
    private boolean awaitsUpgrade() {
        try {
            return DataDirectory.mayAwaitUpgrade(config().metadataDir());
        } catch (DataDirectoryException e) {
            throw new CommandFailedException(Failures.line(e), e);
        }
    }

    private boolean usesTls() {
        return config().listeners().stream()
                .anyMatch(listener -> listener.address().port() == port && listener.isEncrypted());
    }

    /**
     * Records the pid of this process for the node of {@code settings}, when that is one of a local cluster and does not
     * run. So commands for the cluster find a node that a user has started by hand.
     */
    public static void noteStartByHand(Path settings) {
        Path home = Objects.requireNonNull(settings.toAbsolutePath().getParent());
        if (Files.exists(home.resolve(PID))) {
            LocalNode node = of(home);
            if (node.process().isEmpty()) {
                node.httpPorts().test();
                node.writePid(ProcessHandle.current());
            }
        }
    }

    /** Returns the node's process, when it runs; a pid that meanwhile belongs to another program does not count. */
    public Optional<NodeProcess> process() {
        try {
            long pid = Long.parseLong(Files.readString(pidFile()).strip());
            return ProcessHandle.of(pid)
                    .filter(ProcessHandle::isAlive)
                    .filter(this::isThisNode)
                    .map(this::running);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException | NumberFormatException e) {
            throw new CommandFailedException("cannot read " + pidFile() + ": " + Failures.line(e), e);
        }
    }

    /**
     * Whether a process is this node's. A process whose command line cannot be read is another user's, or has a longer one
     * than a node ever has.
     */
    private boolean isThisNode(ProcessHandle process) {
        return process.info()
                .arguments()
                .map(arguments -> Stream.of(arguments).anyMatch(this::isSettings))
                .or(() -> process.info()
                        .commandLine()
                        .map(line -> line.contains(settings().toString())))
                .orElse(false);
    }

    /**
     * Whether an argument names the node's settings, by any path: a user who starts a node by hand may do so from any
     * directory.
     */
    private boolean isSettings(String argument) {
        if (!argument.endsWith(SETTINGS)) {
            return false;
        }
        try {
            Path named = Path.of(argument);
            return named.isAbsolute()
                    ? Files.isSameFile(named, settings())
                    : settings()
                            .toRealPath()
                            .endsWith(named.normalize().toString().replaceFirst("^(\\.\\./)+", ""));
        } catch (IOException e) {
            return false;
        }
    }

    /** Asks the node to stop and waits; returns false when it had to be killed. */
    public boolean stop(Duration timeout) {
        Optional<NodeProcess> running = process();
        running.ifPresent(NodeProcess::terminate);
        return running.isEmpty() || running.get().awaitEnd(timeout);
    }

    /** Whether a stopped node has records that may be only in a journal, because it has made no last checkpoint. */
    public boolean needsJournal() {
        return config().logDirs().stream().anyMatch(OfflineLogs::needsJournal);
    }

    /** Kills the node as {@code kill -9} does. */
    public void kill() {
        process().ifPresent(NodeProcess::kill);
    }
}
