package io.barnabas.chaos.cluster;

import io.barnabas.cli.conditions.HostCommand;
import io.barnabas.cli.conditions.HostCommandException;
import io.barnabas.cli.conditions.HostRights;
import io.barnabas.cli.conditions.Namespaces;
import io.barnabas.cli.conditions.Network;
import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.NodeWait;
import io.barnabas.cli.shared.ClientSettings;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.ProgressWait;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.node.data.ClusterId;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;

/**
 * A cluster of node processes with ids from 1, started by the distribution's launcher, and the network between them.
 * When this process ends, it ends the nodes and removes the network. After SIGKILL, the next cluster removes the
 * remaining namespaces.
 */
public final class ChaosCluster implements AutoCloseable {

    private static final int MOST_LANES = 3;

    private final Path launcher;
    private final Network network;
    private final List<ChaosNode> nodes;
    private final Set<Integer> members = new ConcurrentSkipListSet<>();

    /** Lost nodes that the cluster still knows. An empty node with such an id would be mistaken for the lost one. */
    private final Set<Integer> missed = new ConcurrentSkipListSet<>();

    private final Links links;
    private final boolean ownDisks;
    /** The reason why a block disk could not be created, if one could not. */
    private Optional<String> noBlockDisks = Optional.empty();

    private final Options options;
    private final Optional<ClusterSecurity> security;

    private String clusterId;
    private final Thread atExit = new Thread(this::end, "chaos-cluster-end");

    private ChaosCluster(
            Options options,
            Path launcher,
            Network network,
            List<ChaosNode> nodes,
            boolean ownDisks,
            String clusterId) {
        this.clusterId = clusterId;
        this.options = options;
        this.launcher = launcher;
        this.network = network;
        this.nodes = nodes;
        this.links = new Links(network);
        this.ownDisks = ownDisks;
        this.security = options.trustStore().map(store -> new ClusterSecurity(this, options.directory(), store));
    }

    /**
     * The options of a cluster.
     *
     * @param home the unpacked distribution
     * @param directory the parent of the nodes' directories
     * @param nodes the number of nodes
     * @param spares the number of further node ids, for nodes that join
     * @param namespaces whether to try to give each node its own network namespace
     * @param diskMb the size of each node's own disk in megabytes, or 0 for the host's disk; needs root, and working
     *     namespaces if they are requested
     * @param settings additional settings of every node
     * @param earlier an unpacked distribution of an earlier release, with which all nodes start
     * @param environment additional environment variables by node id; the id 0 is for commands
     * @param trustStore makes the cluster secure, and gets its CA certificate
     */
    public record Options(
            Path home,
            Path directory,
            int nodes,
            int spares,
            boolean namespaces,
            int diskMb,
            Map<String, String> settings,
            Optional<Path> earlier,
            IntFunction<Map<String, String>> environment,
            Optional<TrustStore> trustStore) {

        int places() {
            return nodes + spares;
        }

        Options onLoopback() {
            return new Options(
                    home, directory, nodes, spares, false, diskMb, settings, earlier, environment, trustStore);
        }

        public Options {
            settings = Map.copyOf(settings);
        }
    }

    /**
     * Creates and starts a cluster, and waits until all nodes accept connections, however busy the machine is.
     *
     * @param tell receives progress messages during a long wait
     * @throws CommandFailedException when the nodes do not start; the message has the ends of their logs
     */
    public static ChaosCluster start(Options options, Consumer<String> tell) {
        return start(options, _ -> {}, tell);
    }

    /** As {@link #start(Options, Consumer)}, with an action on each member before its first start. */
    public static ChaosCluster start(Options options, Consumer<ChaosNode> beforeStart, Consumer<String> tell) {
        ChaosCluster cluster = install(options, ClusterId.random());
        try {
            cluster.members.forEach(id -> beforeStart.accept(cluster.node(id)));
            cluster.startMembers(tell);
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    /** Creates the network and the formatted disks of a cluster, without starting a node. */
    public static ChaosCluster install(Options options, String clusterId) {
        Network network = network(options);
        List<ChaosNode> nodes = new ArrayList<>();
        boolean ownDisks = options.diskMb() > 0 && (options.namespaces() ? network.hasLinks() : HostRights.isRoot());
        Path launcher = launcher(options.home());
        ChaosCluster cluster = new ChaosCluster(options, launcher, network, nodes, ownDisks, clusterId);
        Runtime.getRuntime().addShutdownHook(cluster.atExit);
        try {
            cluster.prepare();
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    /** Starts the members that are not running, and waits until all accept connections. */
    public void startMembers(Consumer<String> tell) {
        members.forEach(id -> node(id).start());
        new NodeWait(new ProgressWait(ProgressWait.USUAL, tell))
                .untilServing(members.stream().map(id -> node(id).process()).toList());
    }

    /** Kills all nodes, wipes their disks, and starts them as a new, empty cluster at the same addresses. */
    public void startAnew(Consumer<String> tell) {
        members().parallelStream().forEach(this::loseDisk);
        clusterId = ClusterId.random();
        members().forEach(id -> make(id, members()));
        startMembers(tell);
    }

    private static Path launcher(Path home) {
        return home.resolve("bin").resolve("barnabas").toAbsolutePath();
    }

    private static Network network(Options options) {
        if (!options.namespaces()) {
            return new Loopback(options.places(), "as requested, or for the bucket");
        }
        if (!HostRights.isRoot()) {
            return new Loopback(options.places(), "network namespaces need root, or user namespaces");
        }
        try {
            return Namespaces.create(options.places());
        } catch (HostCommandException e) {
            return new Loopback(options.places(), "no network namespaces: " + e.getMessage());
        }
    }

    private void prepare() {
        Set<Integer> voters =
                IntStream.rangeClosed(1, options.nodes()).boxed().collect(Collectors.toCollection(TreeSet::new));
        if (ownDisks) {
            NodeDisk.removeLeftovers();
        }
        for (int id = 1; id <= options.places(); id++) {
            Path home = options.directory().resolve("node-" + id).toAbsolutePath();
            Optional<NodeDisk> disk = ownDisks ? Optional.of(disk(home.resolve("data"))) : Optional.empty();
            nodes.add(new ChaosNode(
                    id,
                    home,
                    options.earlier().map(ChaosCluster::launcher).orElse(launcher),
                    network,
                    disk,
                    options.environment().apply(id),
                    security.isPresent()));
            if (id <= options.nodes()) {
                make(id, voters);
            }
        }
    }

    private NodeDisk disk(Path directory) {
        if (noBlockDisks.isEmpty()) {
            try {
                return BlockDisk.mount(directory, options.diskMb());
            } catch (HostCommandException e) {
                noBlockDisks = Optional.of(Causes.message(e));
            }
        }
        return MemoryDisk.mount(directory, options.diskMb());
    }

    private void make(int id, Set<Integer> voters) {
        configure(id, voters);
        security.ifPresentOrElse(secure -> secure.format(id), () -> node(id).format(clusterId));
        members.add(id);
    }

    /** Writes the settings of a node that is about to be formatted. */
    public void configure(int id, Set<Integer> voters) {
        String addresses =
                voters.stream().map(voter -> voter + "@" + address(voter, 1)).collect(Collectors.joining(","));
        node(id).write(properties(id, addresses));
    }

    public Optional<ClusterSecurity> security() {
        return security;
    }

    public String clusterId() {
        return clusterId;
    }

    /** Returns whether there is an id for another node. */
    public boolean hasSpare() {
        return members.size() < nodes.size();
    }

    /**
     * Kills a node permanently, wipes its disk, and starts an empty node with another id. Does not wait for the new
     * node to join.
     *
     * @return the new node's id
     * @throws HostCommandException when no id is free; no node was killed then
     */
    public int replace(int lost) {
        freeId();
        remove(lost);
        loseDisk(lost);
        return add();
    }

    private int freeId() {
        return IntStream.rangeClosed(1, nodes.size())
                .filter(id -> !members.contains(id) && !missed.contains(id))
                .findFirst()
                .orElseThrow(() -> new HostCommandException("there is no room for another node yet"));
    }

    /** Takes a node from the members, and returns it to be stopped. Its id stays in use until it is {@link #forgotten}. */
    public ChaosNode remove(int id) {
        members.remove(id);
        missed.add(id);
        return node(id);
    }

    /**
     * Starts an empty node with the lowest free id. Does not wait for it to join.
     *
     * @return the new node's id
     * @throws HostCommandException when no id is free
     */
    public int add() {
        int fresh = freeId();
        // A node that joins with an empty disk must not list itself as a voter: the quorum adds it later.
        make(fresh, new TreeSet<>(members));
        node(fresh).start();
        return fresh;
    }

    /** Kills a node and wipes its disk. */
    public void loseDisk(int id) {
        node(id).kill();
        node(id).wipe();
    }

    /**
     * Formats a node's wiped disk with the same cluster id and node id, and starts the node.
     *
     * @throws HostCommandException when it cannot be formatted
     */
    public void startOnEmptyDisk(int id) {
        node(id).format(clusterId);
        node(id).start();
    }

    /**
     * Starts a node that has stopped.
     *
     * @param earlier whether to start it with the earlier release instead of this one
     */
    public void start(ChaosNode node, boolean earlier) {
        node.launchWith(earlier ? launcher(options.earlier().orElseThrow()) : launcher);
        node.start();
    }

    /** Lets a node's later starts use this release instead of the earlier one. */
    public void useThisRelease(int id) {
        node(id).launchWith(launcher);
    }

    /** Returns whether an earlier release was given. */
    public boolean hasEarlierRelease() {
        return options.earlier().isPresent();
    }

    /** Frees the id of a lost node that the cluster has removed. */
    public void forgotten(int lost) {
        missed.remove(lost);
    }

    private String properties(int id, String voters) {
        return "# A node of a chaos run.\n"
                + (hasEarlierRelease()
                        ? LocalCluster.settings(
                                id, options.nodes(), voters, address(id, 0), address(id, 1), address(id, 2))
                        : LocalCluster.identity(id, voters, address(id, 0), address(id, 1), address(id, 2)))
                + (security.isPresent() ? "" : "insecure.listeners=true\n")
                + LocalCluster.lines(settings(id));
    }

    /** Gives the nodes one, two and three lanes. The first release would refuse to start with that setting. */
    private Map<String, String> settings(int id) {
        Map<String, String> settings = new TreeMap<>(options.settings());
        if (options.earlier().isEmpty()) {
            settings.putIfAbsent("num.lanes", Integer.toString((id - 1) % MOST_LANES + 1));
        }
        return settings;
    }

    /** Returns an admin client of the cluster, which the caller closes. */
    public Admin admin() {
        return Admin.create(endpoint().settings(Map.of(AdminClientConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, "500")));
    }

    /** Returns the endpoint of the administrator. For any thread. */
    public Endpoint endpoint() {
        return endpoint(ClientSettings.ADMIN);
    }

    /** Returns the bootstrap servers, with the user's login if the cluster is secure. For any thread. */
    public Endpoint endpoint(String user) {
        return new Endpoint(bootstrap(), security.map(secure -> secure.login(user)));
    }

    /** Returns the bootstrap servers, including the addresses of the spare nodes. */
    public String bootstrap() {
        return IntStream.rangeClosed(1, nodes.size()).mapToObj(this::address).collect(Collectors.joining(","));
    }

    /** Returns the address of a node for clients. For any thread. */
    public String address(int id) {
        return address(id, 0);
    }

    private String address(int id, int which) {
        return network.host(id) + ":" + network.port(id, which);
    }

    /**
     * Returns the address of one of a node's listeners. For any thread.
     *
     * @param which 0 for clients, 1 for the metadata quorum, 2 for partition replication
     */
    public InetSocketAddress listener(int id, int which) {
        return new InetSocketAddress(network.host(id), network.port(id, which));
    }

    /** Returns the client address of each member. For any thread. */
    public List<String> addresses() {
        return members.stream().map(this::address).toList();
    }

    /** Returns the ids of the current members, in ascending order. */
    public Set<Integer> members() {
        return new TreeSet<>(members);
    }

    /** Returns all nodes, also the spare ones. */
    public List<ChaosNode> nodes() {
        return List.copyOf(nodes);
    }

    /** Returns the node with this id. */
    public ChaosNode node(int id) {
        return nodes.get(id - 1);
    }

    /** Returns a node's clock, which has an effect only if the node runs with its {@link NodeClock#environment}. */
    public NodeClock clock(int id) {
        return new NodeClock(options.directory(), id);
    }

    /** Returns the links between the nodes, which are usable only if {@link #hasLinks}. */
    public Links links() {
        return links;
    }

    Network network() {
        return network;
    }

    public boolean hasLinks() {
        return network.hasLinks();
    }

    /** Returns whether each node has its own disk, which can be filled. */
    public boolean hasOwnDisks() {
        return ownDisks;
    }

    /** Returns whether the nodes have block disks, which can lose power, fail and stall. */
    public boolean hasBlockDisks() {
        return ownDisks && noBlockDisks.isEmpty();
    }

    /** Returns a description of the network and the disks. */
    public String description() {
        return network.description()
                + noBlockDisks.map(why -> "; no loop devices (" + why + ")").orElse("");
    }

    /**
     * Runs a command of the distribution against the cluster, and returns its output.
     *
     * @throws HostCommandException when it fails or times out
     */
    public String command(Duration timeout, String... words) {
        List<String> line = commandLine(List.of(words));
        line.addAll(List.of("--bootstrap-server", bootstrap()));
        return HostCommand.run(line, timeout);
    }

    /** Returns the command line that runs the distribution's launcher with these arguments. */
    public List<String> commandLine(List<String> arguments) {
        List<String> line =
                new ArrayList<>(HostCommand.with(options.environment().apply(0), launcher));
        line.addAll(arguments);
        return line;
    }

    /** As {@link #commandLine}, in the network of a node. */
    public List<String> commandLineOn(int node, List<String> arguments) {
        return network.inside(node, commandLine(arguments));
    }

    private void end() {
        nodes.forEach(ChaosNode::end);
        network.close();
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException e) {
            // The JVM is shutting down, and the hook ends the cluster.
            return;
        }
        end();
    }
}
