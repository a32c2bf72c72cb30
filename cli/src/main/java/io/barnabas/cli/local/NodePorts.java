package io.barnabas.cli.local;

import io.barnabas.cli.secure.SettingsText;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.config.HostPort;
import java.util.Collection;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The five ports of a local node. */
record NodePorts(int clients, int metadata, int partitions, int console, int registry) {

    /** The distance of the Raft ports above the client ports; each node has two. */
    private static final int RAFT_DISTANCE = 10_000;

    /** Puts the registry beside the usual 9092 at 8081, where clients look for one. */
    private static final int REGISTRY_DISTANCE = 9092 - 8081;

    /** The first port that Linux gives to outgoing connections, which would take those of a node that is not running. */
    private static final int FIRST_OUTGOING = 32_768;

    private static final int FIRST_UNPRIVILEGED = 1_024;
    private static final int LAST = 65_535;
    private static final int SEARCHED = 500;

    /**
     * Returns the ports of a node of a new cluster. Consoles are below the clients' ports, so that the first node of a usual
     * cluster has 9090.
     *
     * @param index 0 for the first node
     */
    static NodePorts of(int index, int firstPort, int firstRaftPort) {
        int clients = firstPort + index;
        int metadata = firstRaftPort + 2 * index;
        return new NodePorts(
                clients,
                metadata,
                metadata + 1,
                consolePort(index, firstPort),
                Math.max(0, clients - REGISTRY_DISTANCE));
    }

    static int consolePort(int index, int firstPort) {
        return Math.max(0, firstPort - 2 - index);
    }

    /** Returns the first Raft port of a new cluster, if it is free. */
    static int preferredRaftPort(int firstPort, int count) {
        int above = firstPort + RAFT_DISTANCE;
        return above + 2 * count <= FIRST_OUTGOING ? above : Math.min(firstPort, FIRST_OUTGOING) - RAFT_DISTANCE;
    }

    /**
     * Chooses the ports of a node that joins: the nearest free ones to those that a new cluster at {@code near} would get.
     *
     * @param clients the client port, if the operator has chosen one
     * @param others the addresses of other nodes, whose ports may be free only because they are down
     * @param reserved keeps the chosen ports from other nodes that join at the same time
     */
    static NodePorts choose(
            Site site, int near, OptionalInt clients, Collection<HostPort> others, ReservedPorts reserved) {
        IntPredicate isAvailable = port -> clients.stream().noneMatch(chosen -> chosen == port)
                && others.stream().noneMatch(site.address(port)::overlaps)
                && reserved.reserve(site.host(), port);
        int first = near < FIRST_UNPRIVILEGED + REGISTRY_DISTANCE ? LocalCluster.USUAL_PORT : near;
        NodePorts usual = of(0, first, preferredRaftPort(first, LocalCluster.MOST_NODES));
        return new NodePorts(
                clients.orElseGet(() -> search(usual.clients, 1, isAvailable)),
                search(usual.metadata, 1, isAvailable),
                search(usual.metadata, 1, isAvailable),
                search(usual.console, -1, isAvailable),
                search(usual.registry, 1, isAvailable));
    }

    private static int search(int from, int step, IntPredicate isAvailable) {
        for (int tried = 0, port = from; tried < SEARCHED && port <= LAST; tried++, port += step) {
            if (isAvailable.test(port)) {
                return port;
            }
        }
        throw new CommandFailedException("found no free port near " + from);
    }

    IntStream all() {
        return IntStream.of(clients, metadata, partitions, console, registry);
    }

    /** Returns the settings that name a node and its addresses. */
    String settings(int id, String voters, Site site) {
        return LocalCluster.identity(
                        id,
                        voters,
                        site.address(clients).toString(),
                        site.address(metadata).toString(),
                        site.address(partitions).toString())
                + "http.listener=" + site.address(console) + "\n"
                + "schema.registry.listener=" + site.address(registry) + "\n"
                + SettingsText.lines(site.settings());
    }
}
