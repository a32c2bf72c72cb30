package io.barnabas.testkit;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A running cluster on the loopback address. Each node is a process, which a test can kill, freeze and start again. The
 * first node has the number 1. The nodes end and their data are deleted when the cluster is closed, or else when this JVM
 * ends, even if it is killed.
 *
 * <pre>
 *   try (BarnabasCluster cluster = BarnabasCluster.builder().nodes(3).topic("orders", 6).start()) {
 *       String servers = cluster.bootstrapServers();
 *       cluster.kill(1);
 *   }
 * </pre>
 */
public final class BarnabasCluster implements AutoCloseable {

    private static final long POLL_MS = 10;
    private static final Duration REGISTRY_TIMEOUT = Duration.ofMinutes(1);

    private final ClusterDirectory directory;
    private final Ports ports = new Ports();
    private final List<Node> nodes = new ArrayList<>();
    private final Duration startTimeout;
    private final Set<String> users;
    private final boolean isShared;
    private boolean isClosed;

    private BarnabasCluster(Definition definition, boolean isShared) {
        this.directory = new ClusterDirectory();
        this.startTimeout = definition.startTimeout();
        this.users = definition.users();
        this.isShared = isShared;
    }

    /** Begins the definition of a cluster, which has one node and no topics unless you add them. */
    public static ClusterBuilder builder() {
        return new ClusterBuilder();
    }

    static BarnabasCluster create(Definition definition, List<String> launcher, boolean isShared) {
        BarnabasCluster cluster = new BarnabasCluster(definition, isShared);
        try {
            cluster.nodes.addAll(Node.createAll(definition, launcher, cluster.directory.path(), cluster.ports));
            cluster.start();
            definition.topics().forEach(cluster::createTopic);
            if (!definition.users().isEmpty()) {
                cluster.addUsers(definition.acls());
            }
            return cluster;
        } catch (RuntimeException | Error e) {
            cluster.end();
            throw e;
        }
    }

    private void addUsers(Set<List<String>> acls) {
        users.forEach(user -> node(1).run(List.of("user", "add", user, "--password-file", "-"), passwordOf(user)));
        acls.forEach(acl ->
                node(1).run(Stream.concat(Stream.of("acl", "add"), acl.stream()).toList(), ""));
        nodes.forEach(node -> KafkaRequests.awaitMetadata(node.adminPort()));
    }

    /** Returns the value for {@code bootstrap.servers}. It names all nodes, and a restart does not change it. */
    public String bootstrapServers() {
        return nodes.stream().map(Node::clientAddress).collect(Collectors.joining(","));
    }

    /** Returns the settings with which a Kafka client, or a client of the schema registry, logs in as a {@linkplain ClusterBuilder#user user}. */
    public Map<String, Object> clientSettings(String user) {
        if (!users.contains(user)) {
            throw new IllegalArgumentException(
                    "the cluster has no user '" + user + "'; add it with the builder's user()");
        }
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                bootstrapServers(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-512",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user + "\" password=\""
                        + passwordOf(user) + "\";",
                "basic.auth.credentials.source",
                "USER_INFO",
                "basic.auth.user.info",
                user + ":" + passwordOf(user)));
    }

    private static String passwordOf(String user) {
        return user + "-password";
    }

    /** Returns the value for {@code schema.registry.url}: the address of the first node that is running and not frozen. */
    public synchronized String schemaRegistryUrl() {
        Node node = anyActiveNode();
        // A node opens this port a moment after it has begun to serve clients.
        for (long begun = System.nanoTime(); !Ports.accepts(node.registryPort()); pause()) {
            if (!node.isRunning() || Duration.ofNanos(System.nanoTime() - begun).compareTo(REGISTRY_TIMEOUT) > 0) {
                throw failure(node, "does not serve the schema registry");
            }
        }
        return "http://" + node.registryAddress();
    }

    /** Returns the log file of a node. */
    public Path log(int node) {
        return node(node).log();
    }

    /** Creates a topic. It has three replicas, or one for each node of a smaller cluster. */
    public void createTopic(String name, int partitions) {
        createTopic(name, partitions, Map.of());
    }

    /**
     * Creates a topic with settings such as {@code cleanup.policy}.
     *
     * @throws IllegalStateException if the cluster refuses the topic, for example because it exists
     */
    public void createTopic(String name, int partitions, Map<String, String> settings) {
        createTopic(new Definition.Topic(name, partitions, settings));
    }

    private synchronized void createTopic(Definition.Topic topic) {
        Optional<String> refusal;
        try {
            refusal = KafkaRequests.createTopic(anyActiveNode().adminPort(), topic);
        } catch (IOException e) {
            throw new IllegalStateException("cannot create topic '" + topic.name() + "': " + e, e);
        }
        if (refusal.isPresent()) {
            throw new IllegalStateException("cannot create topic '" + topic.name() + "': " + refusal.get());
        }
    }

    /** Kills a node with SIGKILL. Unlike a power cut, that keeps what the node has written and not synced. */
    public synchronized void kill(int node) {
        running(node).kill();
    }

    /** Shuts a node down cleanly, and waits until it has ended. */
    public synchronized void stop(int node) {
        running(node).stop();
    }

    /** Freezes a node with SIGSTOP. Its connections stay open, but it answers nothing, as in a long pause. */
    public synchronized void freeze(int node) {
        running(node).freeze();
    }

    /**
     * Starts a node again with its data, or resumes it if it is frozen. Waits until it serves clients, unless a majority of
     * the nodes is still down.
     *
     * @throws IllegalStateException if the node does not start; the message has the end of its log
     */
    public synchronized void start(int node) {
        requireOpen();
        activate(List.of(node(node)));
    }

    /** Does what {@link #start(int)} does for all nodes that are down or frozen, and waits until all serve clients. */
    public synchronized void start() {
        requireOpen();
        activate(nodes);
    }

    private void activate(List<Node> wanted) {
        wanted.forEach(Node::activate);
        List<Node> waiting = new ArrayList<>(nodes.stream()
                .filter(node -> wanted.contains(node) || node.isActive())
                .toList());
        if (2 * waiting.size() <= nodes.size()) {
            return;
        }
        long begun = System.nanoTime();
        while (true) {
            waiting.removeIf(node -> KafkaRequests.isAnswered(node.adminPort()));
            if (waiting.isEmpty()) {
                return;
            }
            // A node that has ended may be the reason why the others do not serve.
            List<Node> ended = nodes.stream()
                    .filter(node -> (wanted.contains(node) || waiting.contains(node)) && !node.isRunning())
                    .toList();
            if (!ended.isEmpty()) {
                throw failure(ended.get(0), "ended while starting");
            }
            if (Duration.ofNanos(System.nanoTime() - begun).compareTo(startTimeout) > 0) {
                throw failure(waiting.get(0), "does not serve after " + startTimeout.toMillis() + " ms");
            }
            pause();
        }
    }

    private static void pause() {
        try {
            Thread.sleep(POLL_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the nodes", e);
        }
    }

    private IllegalStateException failure(Node node, String what) {
        directory.keep();
        return new IllegalStateException("node " + node.id() + " " + what + "; " + node.log() + " ends with:\n"
                + node.endOfLog() + "\nAll files of the cluster are kept in " + directory.path());
    }

    private Node node(int id) {
        if (id < 1 || id > nodes.size()) {
            throw new IllegalArgumentException("there is no node " + id + "; expected 1 to " + nodes.size());
        }
        return nodes.get(id - 1);
    }

    private Node running(int id) {
        requireOpen();
        Node node = node(id);
        if (!node.isRunning()) {
            throw new IllegalStateException("node " + id + " is not running");
        }
        return node;
    }

    private Node anyActiveNode() {
        requireOpen();
        return nodes.stream()
                .filter(Node::isActive)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("all nodes are down or frozen"));
    }

    private void requireOpen() {
        if (isClosed) {
            throw new IllegalStateException("the cluster is closed");
        }
    }

    /** Kills the nodes and deletes their data. Does nothing to a {@linkplain ClusterBuilder#shared shared} cluster. */
    @Override
    public void close() {
        if (!isShared) {
            end();
        }
    }

    private synchronized void end() {
        if (!isClosed) {
            isClosed = true;
            nodes.forEach(Node::kill);
            ports.close();
            directory.close();
        }
    }
}
