package io.barnabas.testkit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The definition of a {@link BarnabasCluster}. */
public final class ClusterBuilder {

    private static final int MOST_NODES = 9;
    private static final Map<Definition, BarnabasCluster> SHARED = new HashMap<>();

    private final Map<String, String> settings = new HashMap<>();
    private final List<Definition.Topic> topics = new ArrayList<>();
    private final Set<String> users = new HashSet<>();
    private final Set<List<String>> acls = new HashSet<>();
    private int nodes = 1;
    private Duration startTimeout = Duration.ofMinutes(10);
    private List<String> fallbackCommand = List.of();

    ClusterBuilder() {}

    /** Sets the number of nodes, from 1 to 9. With three, the cluster outlives the loss of one. */
    public ClusterBuilder nodes(int count) {
        if (count < 1 || count > MOST_NODES) {
            throw new IllegalArgumentException("a cluster has 1 to " + MOST_NODES + " nodes, not " + count);
        }
        nodes = count;
        return this;
    }

    /** Gives all nodes a setting, as in {@code node.properties}. Addresses, ids and directories cannot be set. */
    public ClusterBuilder setting(String name, String value) {
        if (Node.OWN_SETTINGS.contains(name.strip())) {
            throw new IllegalArgumentException(name + " cannot be set, because the test kit chooses it for each node");
        }
        settings.put(name.strip(), Objects.requireNonNull(value, name));
        return this;
    }

    /** Adds a topic, which exists when the cluster has started. */
    public ClusterBuilder topic(String name, int partitions) {
        return topic(name, partitions, Map.of());
    }

    /** Adds a topic with settings such as {@code cleanup.policy}. */
    public ClusterBuilder topic(String name, int partitions, Map<String, String> topicSettings) {
        if (topics.stream().anyMatch(topic -> topic.name().equals(name))) {
            throw new IllegalArgumentException("topic '" + name + "' is defined twice");
        }
        topics.add(new Definition.Topic(name, partitions, topicSettings));
        return this;
    }

    /**
     * Adds a user, whose login is in {@link BarnabasCluster#clientSettings}. In a cluster with users, clients must log in, and may do
     * only what an ACL allows. The user {@code admin} may do everything.
     */
    public ClusterBuilder user(String name) {
        if (!name.matches("\\w[\\w.@-]*")) {
            throw new IllegalArgumentException(
                    "'" + name + "' is not a valid name for a user; expected letters, digits and . _ @ -");
        }
        users.add(name);
        return this;
    }

    /** Adds an ACL, with the arguments of {@code barnabas acl add}: {@code acl("anna", "read", "topic:orders")}. */
    public ClusterBuilder acl(String user, String operation, String target, String... options) {
        acls.add(Stream.concat(Stream.of(user, operation, target), Stream.of(options))
                .toList());
        return this;
    }

    /** Limits each start of nodes. The default is ten minutes, because build machines can be busy. */
    public ClusterBuilder startingWithin(Duration limit) {
        startTimeout = Objects.requireNonNull(limit);
        return this;
    }

    /** Names the command that stands for {@code barnabas} if the kit finds no distribution. Few tests need this. */
    public ClusterBuilder fallbackCommand(List<String> command) {
        fallbackCommand = List.copyOf(command);
        return this;
    }

    /**
     * Starts a new cluster, and waits until it serves clients.
     *
     * @throws IllegalStateException if it does not start; the message has the end of a node's log
     */
    public BarnabasCluster start() {
        return BarnabasCluster.create(definition(), Distribution.launcher(fallbackCommand), false);
    }

    /**
     * Returns this JVM's one cluster with this definition, and starts it at the first call. It runs until
     * the JVM ends, so test classes that share it should use topics of their own, and start the nodes that they kill.
     */
    public BarnabasCluster shared() {
        synchronized (SHARED) {
            Definition definition = definition();
            return SHARED.computeIfAbsent(
                    definition.withoutTimeout(),
                    key -> BarnabasCluster.create(definition, Distribution.launcher(fallbackCommand), true));
        }
    }

    Definition definition() {
        if (users.isEmpty() && !acls.isEmpty()) {
            throw new IllegalStateException("ACLs need logins; add a user");
        }
        return new Definition(
                nodes, Map.copyOf(settings), Set.copyOf(topics), Set.copyOf(users), Set.copyOf(acls), startTimeout);
    }
}
