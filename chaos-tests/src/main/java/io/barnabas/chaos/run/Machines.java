package io.barnabas.chaos.run;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.cluster.ChaosNode;
import io.barnabas.chaos.rules.check.Inspection;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.cli.conditions.rules.Link;
import io.barnabas.cli.conditions.rules.LinkCondition;
import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;

/** The state of a cluster's machines, and an operator's means to repair them. It notices the nodes that end by themselves. For one thread. */
public final class Machines {

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration START_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int CONNECT_TIMEOUT_MS = 1_000;

    private final ChaosCluster cluster;
    private final LongSupplier clockMs;
    private final Commentary commentary;
    private final Set<Integer> installed = new TreeSet<>();
    private final Set<Integer> frozen = new TreeSet<>();
    private final Set<Integer> full = new TreeSet<>();
    private final Set<Integer> retired = new TreeSet<>();
    private final Set<Integer> upgraded = new TreeSet<>();

    /** By the number of each fault of links, the nodes that it is meant for. */
    private final Map<Long, Set<Integer>> disconnected = new HashMap<>();

    /** The texts of which a node must have logged one since its start, when it ends by itself. */
    private final Map<Integer, Set<String>> allowedEnds = new HashMap<>();

    private final List<Long> crashesMs = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    /** The repairs of the disks that have lasting faults. */
    private final List<Runnable> diskRepairs = new ArrayList<>();

    private long linkFaults;
    private boolean wasHindered;

    public Machines(ChaosCluster cluster, LongSupplier clockMs, Commentary commentary) {
        this.cluster = cluster;
        this.clockMs = clockMs;
        this.commentary = commentary;
        installed.addAll(cluster.members());
    }

    ChaosCluster cluster() {
        return cluster;
    }

    /** Returns the nodes that have ever run. */
    public Set<Integer> installed() {
        return new TreeSet<>(installed);
    }

    /** Returns the nodes that have ever run, and were not decommissioned. */
    public Set<Integer> members() {
        Set<Integer> members = installed();
        members.removeAll(retired);
        return members;
    }

    /** Stops a node that was decommissioned. */
    public void retire(int node) {
        retired.add(node);
        stop(List.of(node));
    }

    /** Whether all nodes run, and can reach each other. */
    public boolean areWell() {
        noteEnds();
        return installed.stream().map(cluster::node).allMatch(ChaosNode::shouldRun) && areReachable();
    }

    /** Whether the nodes that run can reach each other, and none lags because of its disk. */
    public boolean areReachable() {
        return frozen.isEmpty() && disconnected.isEmpty() && diskRepairs.isEmpty();
    }

    /** Whether the nodes that run can reach each other, and can write. */
    public boolean areUnhindered() {
        return areReachable() && full.isEmpty();
    }

    /** Whether no node has ever had a reason to lag while it runs. */
    public boolean wereNeverHindered() {
        return !wasHindered;
    }

    public boolean isRetired(int node) {
        return retired.contains(node);
    }

    /** Notes that a decommissioned node is a member again. */
    public void reinstate(int node) {
        retired.remove(node);
    }

    /** Restarts a node with this release, unless it runs that already. */
    public void upgrade(int node) throws InterruptedException {
        if (upgraded.add(node)) {
            stop(List.of(node));
            cluster.useThisRelease(node);
            start(node);
            awaitServing(Set.of(node));
        }
    }

    /** Waits for a while until each of these nodes serves clients, or has ended. */
    public void awaitServing(Set<Integer> nodes) throws InterruptedException {
        Waits.INTERRUPTIBLE.until(
                START_TIMEOUT,
                POLL,
                () -> nodes.stream().map(cluster::node).noneMatch(node -> node.isRunning() && !node.serves()));
    }

    /** Waits for a while until a node accepts connections from other nodes, which it does without a quorum too. */
    public void awaitListening(int node) throws InterruptedException {
        Waits.INTERRUPTIBLE.until(START_TIMEOUT, POLL, () -> {
            try (Socket socket = new Socket()) {
                socket.connect(cluster.listener(node, 1), CONNECT_TIMEOUT_MS);
                return true;
            } catch (IOException e) {
                return !cluster.node(node).isRunning();
            }
        });
    }

    /** Adds the last node for which the cluster has room, with this release, unless it has joined before. */
    public void join() throws InterruptedException {
        int last = cluster.nodes().size();
        if (!installed.contains(last)) {
            upgraded.add(last);
            cluster.useThisRelease(last);
            int node = cluster.add();
            installed.add(node);
            awaitServing(Set.of(node));
        }
    }

    public void start(int node) {
        noteEnds();
        cluster.node(node).start();
    }

    public void startOnEmptyDisk(int node) throws InterruptedException {
        cluster.startOnEmptyDisk(node);
        awaitServing(Set.of(node));
    }

    /** Kills nodes at the same time, so that none notices the end of another. */
    public void kill(List<Integer> nodes) {
        noteEnds();
        for (int node : nodes) {
            frozen.remove(node);
            crashesMs.add(clockMs.getAsLong());
        }
        nodes.parallelStream().map(cluster::node).forEach(ChaosNode::kill);
    }

    public void stop(List<Integer> nodes) {
        nodes.forEach(this::thaw);
        noteEnds();
        nodes.forEach(node -> cluster.node(node).terminate());
        nodes.forEach(node -> cluster.node(node).awaitEnd(STOP_TIMEOUT));
    }

    /** Restarts a node with further settings, which stay in its file. */
    public void restartWith(int node, Map<String, String> settings) throws InterruptedException {
        stop(List.of(node));
        cluster.node(node).addSettings(settings);
        start(node);
        awaitServing(Set.of(node));
    }

    void freeze(int node) {
        wasHindered = true;
        frozen.add(node);
        cluster.node(node).freeze();
    }

    public void thaw(int node) {
        frozen.remove(node);
        cluster.node(node).thaw();
    }

    /** Frees the disks of some nodes, and acts on each while none of them can write, as for a snapshot. */
    public void whileFrozen(List<Integer> nodes, IntConsumer action) {
        nodes.forEach(this::freeDisk);
        nodes.forEach(this::freeze);
        // A cluster that returns to this snapshot continues as after a crash at this time.
        if (nodes.containsAll(members())) {
            crashesMs.add(clockMs.getAsLong());
        }
        nodes.forEach(action::accept);
        nodes.forEach(this::thaw);
    }

    void fillDisk(int node) {
        allowEnd(node, "No space left on device");
        wasHindered = true;
        full.add(node);
        cluster.node(node).fillDisk();
    }

    public void freeDisk(int node) {
        full.remove(node);
        cluster.node(node).freeDisk();
    }

    /** Notes a fault of a disk that lasts until {@link #repairDisks}. */
    public void repairLater(Runnable repair) {
        wasHindered = true;
        diskRepairs.add(repair);
    }

    public void repairDisks() {
        diskRepairs.forEach(Runnable::run);
        diskRepairs.clear();
    }

    /** Returns a new number for {@link ChaosCluster#links}. */
    long nextLinkFault() {
        return ++linkFaults;
    }

    /** Returns the action that lifts the condition again. */
    Runnable disconnect(Set<Integer> nodes, Set<Link> links, LinkCondition condition) {
        long fault = nextLinkFault();
        wasHindered = true;
        disconnected.put(fault, nodes);
        cluster.links().impose(fault, links, condition);
        return () -> lift(fault);
    }

    /** Ends the faults of links that were meant for a node. */
    public void reconnect(int node) {
        Map.copyOf(disconnected).forEach((fault, nodes) -> {
            if (nodes.contains(node)) {
                lift(fault);
            }
        });
    }

    private void lift(long fault) {
        disconnected.remove(fault);
        cluster.links().lift(fault);
    }

    /** Notes that a node has a reason to end, now or at a later start, which it must then name. */
    public void allowEnd(int node, String reason) {
        allowedEnds.computeIfAbsent(node, _ -> new HashSet<>()).add(reason);
    }

    public void forbidEnd(int node, String reason) {
        allowedEnds.getOrDefault(node, new HashSet<>()).remove(reason);
    }

    /** Notes the nodes that have ended by themselves. */
    public void noteEnds() {
        for (ChaosNode node : cluster.nodes()) {
            if (node.shouldRun() && !node.isRunning()) {
                node.kill();
                String last = node.logSinceStart();
                String end = "node " + node.id() + " has ended: "
                        + last.lines()
                                .filter(line -> line.contains(" ERROR ") || line.startsWith("barnabas:"))
                                .reduce("no error is logged", (_, line) -> line);
                commentary.say("  " + end);
                if (allowedEnds.getOrDefault(node.id(), Set.of()).stream().noneMatch(last::contains)) {
                    failures.add(end);
                }
            }
        }
    }

    public List<Long> crashesMs() {
        return crashesMs;
    }

    /** Returns the ends that no fault explains. */
    public Fact.Checked unexplainedEnds() {
        noteEnds();
        return Inspection.PROCESSES.found(
                cluster.nodes().stream().mapToInt(ChaosNode::starts).sum(), failures);
    }
}
