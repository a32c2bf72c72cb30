package io.barnabas.cli.local;

import io.barnabas.cli.secure.JoinToken;
import io.barnabas.cli.secure.NodeSecurity;
import io.barnabas.cli.shared.ClientSettings;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.KnownClusters;
import io.barnabas.cli.shared.Profiles;
import io.barnabas.cli.shared.Program;
import io.barnabas.cli.shared.ProgressWait;
import io.barnabas.net.common.config.HostPort;
import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.net.common.file.DurableFile;
import io.barnabas.net.node.data.ClusterId;
import io.barnabas.net.node.data.DataDirectory;
import io.barnabas.net.node.data.DataDirectoryException;
import io.barnabas.net.node.data.FirstUsers;
import io.barnabas.net.node.settings.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Nodes of a cluster on this machine, a directory for each: {@code DIR/node-<id>/} with its settings, pid, log and data.
 *
 * @param nodes all nodes in the directory, or some of them
 */
public record LocalCluster(Path directory, List<LocalNode> nodes) {

    public static final String HOST = "127.0.0.1";
    /** The port that Kafka's clients and this program try by default. */
    public static final int USUAL_PORT = 9092;

    public static final int MOST_NODES = 9;

    /** How long a node may take to stop. It gives up itself after ten seconds, which take longer on a busy machine. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Returns the cluster that was created in a directory, if one was. */
    public static Optional<LocalCluster> find(Path directory) {
        if (!Files.isDirectory(directory)) {
            return Optional.empty();
        }
        try (Stream<Path> children = Files.list(directory)) {
            List<LocalNode> nodes = children.filter(child -> Files.exists(child.resolve(LocalNode.SETTINGS)))
                    .filter(child -> !child.endsWith(NodeJoin.DRAFT))
                    .map(LocalNode::of)
                    .sorted((a, b) -> Integer.compare(a.id(), b.id()))
                    .toList();
            return nodes.isEmpty() ? Optional.empty() : Optional.of(new LocalCluster(directory, nodes));
        } catch (IOException e) {
            throw new CommandFailedException("cannot read " + directory + ": " + Failures.line(e), e);
        }
    }

    /** Creates a cluster without authentication, where every client may do everything. */
    public static LocalCluster create(Path directory, int count, int firstPort) {
        return create(directory, count, firstPort, false);
    }

    /** Writes settings for {@code count} nodes with client ports {@code firstPort} and up, and formats their data. */
    public static LocalCluster create(Path directory, int count, int firstPort, boolean secure) {
        return create(directory, count, firstPort, secure, Site.LOOPBACK);
    }

    /** Creates a cluster whose nodes listen at a site. */
    public static LocalCluster create(Path directory, int count, int firstPort, boolean secure, Site site) {
        int from = NodePorts.preferredRaftPort(firstPort, count);
        int raftPort = FreePorts.run(site.host(), from, 2 * count)
                .orElseThrow(() -> new CommandFailedException("found no free ports for Raft at or above " + from));
        String voters = IntStream.rangeClosed(1, count)
                .mapToObj(id -> id + "@"
                        + site.address(NodePorts.of(id - 1, firstPort, raftPort).metadata()))
                .collect(Collectors.joining(","));
        String clusterId = ClusterId.random();
        List<LocalNode> nodes = new ArrayList<>();
        try {
            for (int id = 1; id <= count; id++) {
                Path home =
                        Files.createDirectories(directory.resolve("node-" + id).toAbsolutePath());
                Files.writeString(
                        home.resolve(LocalNode.SETTINGS),
                        "# A node of a local cluster, written by 'barnabas start' or 'barnabas quorum bootstrap'.\n"
                                + NodePorts.of(id - 1, firstPort, raftPort).settings(id, voters, site));
                DataDirectory.format(home.resolve("data"), new DataDirectory.Identity(clusterId, id));
                nodes.add(LocalNode.of(home));
            }
            LocalCluster cluster = new LocalCluster(directory, nodes);
            if (secure) {
                cluster.secure(clusterId);
            } else {
                KnownClusters.forget(cluster.bootstrap());
            }
            return cluster;
        } catch (IOException | DataDirectoryException e) {
            throw new CommandFailedException("cannot prepare " + directory + ": " + Failures.line(e), e);
        }
    }

    /** Secures the cluster as if each node had a machine of its own: the first node invites the others. */
    private void secure(String clusterId) throws IOException {
        NodeSecurity first = new NodeSecurity(nodes.getFirst().settings());
        first.found();
        for (LocalNode node : nodes.subList(1, nodes.size())) {
            new NodeSecurity(node.settings())
                    .join(first.invite(clusterId, List.of(node.host(), HOST, "localhost")), _ -> {});
        }
        String password = ClientSettings.newPassword();
        FirstUsers.add(nodes.getFirst().home().resolve("data"), ClientSettings.ADMIN, password);
        ClientSettings.writeForAdmin(clientSettings(), bootstrap(), first.authority(), password);
        KnownClusters.remember(bootstrap(), clientSettings());
    }

    /** Returns a join token for another node; empty when no node here has the cluster's certificate authority. */
    public Optional<JoinToken> invite(String host) {
        try {
            for (LocalNode node : nodes) {
                NodeSecurity security = new NodeSecurity(node.settings());
                Optional<String> clusterId = security.canInvite() ? node.clusterId() : Optional.empty();
                if (clusterId.isPresent()) {
                    return Optional.of(security.invite(clusterId.get(), List.of(host, HOST, "localhost")));
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new CommandFailedException("cannot create a join token in " + directory + ": " + Failures.line(e), e);
        }
    }

    /** Whether clients of the cluster log in. */
    public boolean isSecure() {
        return login().isPresent() || nodes.getFirst().isSecure();
    }

    /** Returns {@link #clientSettings} if that file exists: nodes that have joined from elsewhere have none. */
    public Optional<Path> login() {
        return Optional.of(clientSettings())
                .filter(Files::exists)
                .filter(_ -> nodes.stream().noneMatch(LocalNode::isBeingSecured));
    }

    /**
     * Returns the file with the administrator's login. A cluster that was made secure later has it beside its first node's
     * settings.
     */
    public Path clientSettings() {
        Path later = nodes.getFirst().home().resolve("client.properties");
        return Files.exists(later) ? later : directory.resolve("client.properties");
    }

    /** Returns the ports that a new cluster gets when all of them are free. */
    static IntStream allPorts(int count, int firstPort) {
        int raftPort = NodePorts.preferredRaftPort(firstPort, count);
        return IntStream.range(0, count)
                .flatMap(index -> NodePorts.of(index, firstPort, raftPort).all());
    }

    /** Returns the URL of the console, on the first node that serves one. */
    public String console() {
        return url(HttpPorts.CONSOLE).orElse("none");
    }

    /** Returns the URL of the schema registry: its own port where a node serves one, and otherwise its path in the console. */
    public String schemaRegistry() {
        return url(HttpPorts.REGISTRY)
                .or(() -> url(HttpPorts.CONSOLE).map(console -> console + "/schema-registry"))
                .orElse("none");
    }

    private Optional<String> url(String listener) {
        return nodes.stream()
                .flatMap(node -> node.httpPorts().served(listener).stream())
                .findFirst()
                .map(address -> (isSecure() ? "https://" : "http://") + address);
    }

    /**
     * Returns the settings that every node of a cluster has, in a form that suits all releases.
     *
     * @param count the number of nodes
     * @param voters as in {@code quorum.voters}
     * @param clients where it listens to clients, as {@code host:port}
     * @param metadata where it listens to the metadata quorum
     * @param partitions where it listens to replicas of its partitions
     */
    public static String settings(
            int id, int count, String voters, String clients, String metadata, String partitions) {
        return identity(id, voters, clients, metadata, partitions) + NodeKeys.DEFAULT_REPLICATION_FACTOR.name() + "="
                + Math.min(3, count) + "\n";
    }

    /** Returns the same without a replication factor, which this release chooses itself. */
    public static String identity(int id, String voters, String clients, String metadata, String partitions) {
        return """
                node.id=%s
                listeners=PLAINTEXT://%s
                quorum.voters=%s
                raft.listener=%s
                partition.raft.listener=%s
                log.dirs=data
                """.formatted(id, clients, voters, metadata, partitions);
    }

    /** Returns more settings as lines of a node's file. */
    public static String lines(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(setting -> setting.getKey() + "=" + setting.getValue() + "\n")
                .collect(Collectors.joining());
    }

    /**
     * Changes the client ports of a stopped cluster, and its other ports with them.
     *
     * @throws CommandFailedException when the cluster runs, or the ports are taken
     */
    public LocalCluster at(int firstPort) {
        if (isRunning()) {
            throw new CommandFailedException("the cluster in " + directory + " is running at " + bootstrap()
                    + "; stop it before you change --port");
        }
        if (!FreePorts.all(nodes.getFirst().host(), firstPort, nodes.size())) {
            throw new CommandFailedException("ports " + firstPort + " to " + (firstPort + nodes.size() - 1)
                    + " are not all free; choose others with --port");
        }
        try {
            new PortChange(nodes, find(directory).orElseThrow().nodes(), firstPort).write();
            LocalCluster moved = reread();
            LocalCluster all = find(directory).orElseThrow();
            Optional<Path> login = all.login();
            if (login.isPresent()) {
                all.listNodesIn(login.get());
                KnownClusters.remember(moved.bootstrap(), login.get());
            } else {
                KnownClusters.forget(moved.bootstrap());
            }
            return moved;
        } catch (IOException e) {
            throw new CommandFailedException("cannot change the ports in " + directory + ": " + Failures.line(e), e);
        }
    }

    /** Replaces the {@code bootstrap.servers} in a client file with these nodes. */
    void listNodesIn(Path login) throws IOException {
        String line = Matcher.quoteReplacement("bootstrap.servers=" + bootstrap());
        DurableFile.replaceSecret(login, Files.readString(login).replaceFirst("(?m)^bootstrap\\.servers=.*$", line));
    }

    /** Returns the same nodes as their settings describe them now. */
    LocalCluster reread() {
        return new LocalCluster(
                directory, nodes.stream().map(node -> LocalNode.of(node.home())).toList());
    }

    public List<LocalNode> stoppedNodes() {
        return nodes.stream().filter(node -> node.process().isEmpty()).toList();
    }

    /** Whether any node of the cluster runs. */
    public boolean isRunning() {
        return nodes.stream().anyMatch(node -> node.process().isPresent());
    }

    /**
     * Returns command lines for a person to copy, with one first that names the cluster where its address is not the usual one,
     * or a profile would send them to another cluster.
     */
    public List<String> commands(String... lines) {
        boolean isUsual = nodes.getFirst().address().equals(new HostPort(HOST, USUAL_PORT))
                && System.getenv().getOrDefault("BARNABAS_BOOTSTRAP", "").isEmpty()
                && new Profiles().nameInUse().isEmpty();
        return Stream.concat(
                        isUsual ? Stream.of() : Stream.of("export BARNABAS_BOOTSTRAP=" + bootstrap()),
                        Stream.of(lines).map(Program::line))
                .toList();
    }

    /** Returns all ports that the cluster uses, in words. */
    public String ports() {
        List<Integer> clients = new ArrayList<>();
        List<Integer> consoles = new ArrayList<>();
        List<Integer> raft = new ArrayList<>();
        for (LocalNode node : nodes) {
            NodeConfig config = node.config();
            clients.add(node.port());
            consoles.add(config.http().listener().port());
            raft.add(config.raft().metadataListener().port());
            raft.add(config.raft().partitionListener().port());
        }
        return "clients " + range(clients) + ", consoles " + range(consoles) + ", between the nodes " + range(raft);
    }

    private static String range(List<Integer> ports) {
        SortedSet<Integer> sorted = new TreeSet<>(ports);
        return sorted.size() > 1 && sorted.last() - sorted.first() == sorted.size() - 1
                ? sorted.first() + " to " + sorted.last()
                : sorted.stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    /**
     * Starts the nodes that do not run, and waits until all serve. If they do not, those that were started keep running.
     *
     * @throws CommandFailedException when one ends, or they do not serve in time
     */
    public void start(ProgressWait progressWait) {
        new NodeWait(progressWait).untilServing(launch());
    }

    /** Starts the nodes that do not run, and returns the processes of all without waiting. */
    public List<NodeProcess> launch() {
        for (LocalNode node : nodes) {
            if (node.process().isEmpty() && !FreePorts.all(node.host(), node.port(), 1)) {
                throw new CommandFailedException("port " + node.port() + " of node " + node.id()
                        + " is in use by another program; stop that program, or choose other ports with"
                        + " --port"
                        + (node.address().isLoopback()
                                ? ""
                                : ". If " + node.host()
                                        + " is no longer an address of this machine, specify the"
                                        + " new address with --host"));
            }
        }
        return nodes.stream().map(node -> node.process().orElseGet(node::start)).toList();
    }

    /** Returns a message for each port of a console or a registry that another program had when its node started. */
    public List<String> portWarnings() {
        return nodes.stream()
                .flatMap(node -> node.httpPorts().warnings().stream())
                .toList();
    }

    /** Stops all nodes at the same time; returns how each ended. */
    public SortedMap<Integer, String> stop() {
        SortedMap<Integer, String> ends = new ConcurrentSkipListMap<>();
        CompletableFuture.allOf(nodes.stream()
                        .map(node -> CompletableFuture.runAsync(
                                () -> ends.put(node.id(), stop(node)), Thread::startVirtualThread))
                        .toArray(CompletableFuture[]::new))
                .join();
        return ends;
    }

    private static String stop(LocalNode node) {
        if (node.process().isEmpty()) {
            return "was not running";
        }
        return node.stop(TIMEOUT) ? "stopped" : "was killed: it did not stop within " + TIMEOUT.toSeconds() + " s";
    }

    public LocalNode node(int id) {
        return nodes.stream().filter(node -> node.id() == id).findFirst().orElseThrow();
    }

    public String bootstrap() {
        return nodes.stream().map(node -> node.address().toString()).collect(Collectors.joining(","));
    }
}
