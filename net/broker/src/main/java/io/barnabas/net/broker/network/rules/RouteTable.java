package io.barnabas.net.broker.network.rules;

import static io.barnabas.net.broker.network.rules.RouteState.BAD;
import static io.barnabas.net.broker.network.rules.RouteState.DOUBTFUL;
import static io.barnabas.net.broker.network.rules.RouteState.GOOD;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * The routes between all nodes as one node knows them, and the decisions that follow. Each decision needs a route that is bad
 * while another is good, so a node that is down, or a network that has failed everywhere, causes none.
 *
 * @param self the node that knows this
 * @param nodes all registered nodes
 * @param reports the routes that this node has measured and that others have reported lately, by source and destination. A
 *     report leaves out the good ones
 */
public record RouteTable(int self, Set<Integer> nodes, Map<Integer, Map<Integer, Route>> reports) {

    /** The table of a node that has measured nothing. */
    public static final RouteTable EMPTY = new RouteTable(-1, Set.of(), Map.of());

    /** A route that has failed, to a node that is running. */
    public record Fault(int from, int to, Route route) {

        /** Returns the fault as a clause for messages. */
        public String describe() {
            boolean lacksMetadata = route.metadata() == BAD;
            boolean lacksReplication = route.replication() == BAD;
            if (!lacksMetadata && !lacksReplication) {
                return "large packets from node " + from + " do not reach node " + to;
            }
            String port = lacksMetadata ? " on its metadata port" : " on its replication port";
            return "node " + from + " cannot reach node " + to + (lacksMetadata && lacksReplication ? "" : port);
        }
    }

    /** The state between two nodes: the worse of both directions, as far as they are known. */
    private RouteState between(int one, int other, Function<Route, RouteState> purpose) {
        if (one == other) {
            return GOOD;
        }
        Optional<RouteState> there = route(one, other).map(purpose);
        Optional<RouteState> back = route(other, one).map(purpose);
        return there.or(() -> back).orElse(DOUBTFUL).worse(back.orElse(GOOD));
    }

    private Optional<Route> route(int from, int to) {
        return Optional.ofNullable(reports.get(from)).map(routes -> routes.getOrDefault(to, Route.GOOD));
    }

    private static boolean isMajority(Collection<Integer> members, IntPredicate counts) {
        return 2 * members.stream().filter(counts::test).count() > members.size();
    }

    /**
     * Whether this node has to leave its work to the others: it cannot exchange all traffic with a majority of the voters, while
     * another voter can do so without it.
     *
     * @param wasIsolated the last result, which a moment of doubt about the others does not change
     */
    public boolean isIsolated(Collection<Integer> voters, boolean wasIsolated) {
        RouteState worst = wasIsolated ? DOUBTFUL : GOOD;
        return !isMajority(voters, voter -> between(self, voter, Route::overall) != BAD)
                && voters.stream()
                        .filter(other -> other != self && reports.containsKey(other))
                        .anyMatch(other -> isMajority(
                                voters,
                                voter -> voter != self
                                        && between(other, voter, Route::overall).compareTo(worst) <= 0));
    }

    /**
     * Returns a voter that should lead the metadata quorum instead of this node: it reaches all nodes that this one reaches, and
     * more. So each transfer is an improvement, and none is undone while the routes stay as they are.
     */
    public Optional<Integer> betterQuorumLeader(Collection<Integer> voters) {
        List<Integer> reached = nodes.stream().filter(this::mayReach).toList();
        return voters.stream()
                .sorted()
                .filter(voter -> voter != self && reports.containsKey(voter))
                .filter(voter -> {
                    List<Integer> good = nodes.stream()
                            .filter(node -> between(voter, node, Route::forMetadata) == GOOD)
                            .toList();
                    return good.size() > reached.size() && good.containsAll(reached);
                })
                .findFirst();
    }

    /** Returns the nodes with which this node may be unable to exchange metadata, while another voter may be able to. */
    public Set<Integer> reachedOnlyByOthers(Collection<Integer> voters) {
        return nodes.stream()
                .filter(node -> between(self, node, Route::forMetadata) != GOOD)
                .filter(node -> voters.stream()
                        .anyMatch(voter -> !voter.equals(node)
                                && reports.containsKey(voter)
                                && between(voter, node, Route::forMetadata) != BAD))
                .collect(Collectors.toSet());
    }

    /** Whether nothing speaks against this node's ability to exchange metadata with another. */
    public boolean mayReach(int node) {
        return between(self, node, Route::forMetadata) != BAD;
    }

    /** Whether {@link #mayReach} holds for a majority of the voters, or they are unknown. */
    public boolean mayReachMajority(Collection<Integer> voters) {
        return voters.isEmpty() || isMajority(voters, this::mayReach);
    }

    /** Whether this node has shown that it can replicate to a majority of a partition's replicas. */
    public boolean replicatesToMajority(Collection<Integer> replicas) {
        return isMajority(replicas, replica -> between(self, replica, Route::forReplication) == GOOD);
    }

    /** Whether nothing speaks against a node's ability to replicate to a majority of a partition's voters. */
    public boolean canReplicate(int leader, Collection<Integer> voters) {
        return isMajority(voters, voter -> between(leader, voter, Route::forReplication) != BAD);
    }

    /** Returns the node through which requests reach another node; empty when they are sent directly. */
    public Optional<Integer> relayTo(int node) {
        if (between(self, node, Route::forReplication) != BAD) {
            return Optional.empty();
        }
        return reports.keySet().stream()
                .sorted()
                .filter(relay -> between(self, relay, Route::forReplication) != BAD
                        && between(relay, node, Route::forReplication) != BAD)
                .findFirst();
    }

    /** Returns the routes that have failed, except those to nodes that no node reaches. */
    public List<Fault> faults() {
        List<Fault> faults = new ArrayList<>();
        new TreeMap<>(reports)
                .forEach((from, routes) -> new TreeMap<>(routes).forEach((to, route) -> {
                    if (route.overall() == BAD && isRunning(to)) {
                        faults.add(new Fault(from, to, route));
                    }
                }));
        return faults;
    }

    /** Returns the running nodes with which this one cannot exchange records. */
    public Set<Integer> severed() {
        return nodes.stream().filter(this::isSevered).collect(Collectors.toSet());
    }

    /** Whether a node is among those that are {@link #severed}. */
    public boolean isSevered(int node) {
        return between(self, node, Route::forReplication) == BAD && isRunning(node);
    }

    /** Whether a node answers the probes of any node. */
    public boolean isRunning(int node) {
        return node == self || nodes.contains(node) && reports.keySet().stream().anyMatch(from -> hears(from, node));
    }

    private boolean hears(int from, int to) {
        return from != to
                && route(from, to)
                        .filter(route -> route.metadata() == GOOD || route.replication() == GOOD)
                        .isPresent();
    }
}
