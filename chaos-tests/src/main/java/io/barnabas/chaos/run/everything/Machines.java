package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.cluster.ChaosNode;
import io.barnabas.chaos.rules.check.Inspection;
import io.barnabas.chaos.rules.everything.Action;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.run.Commentary;
import io.barnabas.cli.conditions.rules.Link;
import io.barnabas.cli.conditions.rules.LinkCondition;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntConsumer;

/** The nodes' processes and the faults of their machines. It notices the nodes that end by themselves. For one thread. */
final class Machines {

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration START_TIMEOUT = Duration.ofSeconds(20);
    private static final int CONNECT_TIMEOUT_MS = 1_000;
    private static final Duration STALL = Duration.ofSeconds(4);

    private final ChaosCluster cluster;
    private final Ledger ledger;
    private final Commentary commentary;
    private final Set<Integer> installed = new TreeSet<>();
    private final Set<Integer> running = new TreeSet<>();
    private final Set<Integer> frozen = new TreeSet<>();
    private final Set<Integer> disconnected = new TreeSet<>();
    private final Set<Integer> full = new TreeSet<>();
    private final Set<Integer> retired = new TreeSet<>();

    private final Set<Integer> upgraded = new TreeSet<>();

    /** The size of each node's log before its last start. */
    private final Map<Integer, Long> earlierLogBytes = new HashMap<>();

    /** The texts of which a node must have logged one since its start, when it ends by itself. */
    private final Map<Integer, Set<String>> allowedEnds = new HashMap<>();

    private final List<Long> crashesMs = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    /** The repairs of the disks that have lasting faults. */
    private final Map<Integer, Runnable> diskRepairs = new HashMap<>();

    private int starts;
    private boolean wasHindered;

    Machines(ChaosCluster cluster, Ledger ledger, Commentary commentary) {
        this.cluster = cluster;
        this.ledger = ledger;
        this.commentary = commentary;
        installed.addAll(cluster.members());
        running.addAll(installed);
        starts = running.size();
    }

    /** Returns the nodes that have ever run. */
    Set<Integer> installed() {
        return new TreeSet<>(installed);
    }

    /** Returns the nodes that have ever run, and were not decommissioned. */
    Set<Integer> members() {
        Set<Integer> members = installed();
        members.removeAll(retired);
        return members;
    }

    /** Stops a node that was decommissioned. */
    void retire(int node) {
        retired.add(node);
        stop(List.of(node));
    }

    /** Whether all nodes run, and can reach each other. */
    boolean areWell() {
        noteEnds();
        return running.equals(installed) && areReachable();
    }

    /** Whether the nodes that run can reach each other, and none lags because of its disk. */
    boolean areReachable() {
        return frozen.isEmpty() && disconnected.isEmpty() && diskRepairs.isEmpty();
    }

    /** Whether the nodes that run can reach each other, and can write. */
    boolean areUnhindered() {
        return areReachable() && full.isEmpty();
    }

    /** Whether no node has ever had a reason to lag while it runs. */
    boolean wereNeverHindered() {
        return !wasHindered;
    }

    boolean isRetired(int node) {
        return retired.contains(node);
    }

    /** Notes that a decommissioned node is a member again. */
    void reinstate(int node) {
        retired.remove(node);
    }

    /** Restarts a node with this release, unless it runs that already. */
    void upgrade(int node) throws InterruptedException {
        if (node <= RandomPlan.FIRST_NODES && upgraded.add(node)) {
            stop(List.of(node));
            cluster.useThisRelease(node);
            start(node);
            awaitServing(Set.of(node));
        }
    }

    /** Waits for a while until each of these nodes serves clients, or has ended. */
    void awaitServing(Set<Integer> nodes) throws InterruptedException {
        ledger.await(
                START_TIMEOUT,
                () -> nodes.stream().map(cluster::node).noneMatch(node -> node.isRunning() && !node.serves()));
    }

    /** Waits for a while until a node accepts connections from other nodes, which it does without a quorum too. */
    void awaitListening(int node) throws InterruptedException {
        ledger.await(START_TIMEOUT, () -> {
            try (Socket socket = new Socket()) {
                socket.connect(cluster.listener(node, 1), CONNECT_TIMEOUT_MS);
                return true;
            } catch (IOException e) {
                return !cluster.node(node).isRunning();
            }
        });
    }

    void join() throws InterruptedException {
        if (installed.size() < RandomPlan.MAX_NODES) {
            cluster.useThisRelease(RandomPlan.MAX_NODES);
            int node = cluster.add();
            installed.add(node);
            start(node);
            awaitServing(Set.of(node));
        }
    }

    void start(int node) {
        noteEnds();
        if (running.add(node)) {
            starts++;
            earlierLogBytes.put(node, cluster.node(node).log().toFile().length());
            cluster.node(node).start();
        }
    }

    void startOnEmptyDisk(int node) throws InterruptedException {
        cluster.startOnEmptyDisk(node);
        start(node);
        awaitServing(Set.of(node));
    }

    void kill(int node) {
        leave(node);
        crashesMs.add(ledger.nowMs());
        cluster.node(node).kill();
    }

    void stop(List<Integer> nodes) {
        for (int node : nodes) {
            thaw(node);
            leave(node);
            cluster.node(node).terminate();
        }
        nodes.forEach(node -> cluster.node(node).awaitEnd(STOP_TIMEOUT));
    }

    void stopInTurn(List<Integer> nodes, Duration pause) throws InterruptedException {
        for (int node : nodes) {
            stop(List.of(node));
            if (node != nodes.getLast()) {
                Thread.sleep(pause);
            }
        }
    }

    /** Restarts a node with further settings, which stay in its file. */
    void restartWith(int node, Map<String, String> settings) throws InterruptedException {
        stop(List.of(node));
        cluster.node(node).addSettings(settings);
        start(node);
        awaitServing(Set.of(node));
    }

    private void leave(int node) {
        noteEnds();
        running.remove(node);
        frozen.remove(node);
    }

    void cutPower(List<Integer> nodes, int draw) {
        nodes.forEach(this::kill);
        for (int node : nodes) {
            cluster.node(node).losePower(draw);
            cluster.node(node).reconnectDisk();
        }
    }

    void freeze(int node) {
        wasHindered = true;
        frozen.add(node);
        cluster.node(node).freeze();
    }

    void thaw(int node) {
        frozen.remove(node);
        cluster.node(node).thaw();
    }

    /** Frees the disks of some nodes, and acts on each while none of them can write, as for a snapshot. */
    void whileFrozen(List<Integer> nodes, IntConsumer action) {
        nodes.forEach(this::freeDisk);
        nodes.forEach(this::freeze);
        // A cluster that returns to this snapshot continues as after a crash at this time.
        if (nodes.containsAll(members())) {
            crashesMs.add(ledger.nowMs());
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

    void freeDisk(int node) {
        full.remove(node);
        cluster.node(node).freeDisk();
    }

    void stallDisk(int node) throws InterruptedException {
        cluster.node(node).stallDisk();
        try {
            Thread.sleep(STALL);
        } finally {
            cluster.node(node).letDiskGoOn();
        }
    }

    /** Gives a node's disk a fault that lasts until {@link #repairDisks}. */
    void failDisk(int node, Action fault) {
        wasHindered = true;
        ChaosNode machine = cluster.node(node);
        switch (fault) {
            case HANG_DISK -> {
                machine.stallDisk();
                diskRepairs.put(node, machine::letDiskGoOn);
            }
            case SLOW_DISK -> {
                machine.slowDiskDown();
                diskRepairs.put(node, machine::speedDiskUp);
            }
            case READ_ONLY_DISK -> {
                allowEnd(node, ChaosNode.METADATA_FAILED);
                // A node that is still starting names the file that it cannot write.
                if (!machine.serves()) {
                    allowEnd(node, machine.data().toString());
                }
                machine.makeDiskReadOnly();
                diskRepairs.put(node, () -> {
                    kill(node);
                    machine.reconnectDisk();
                });
            }
            default -> throw new IllegalArgumentException(fault + " is not a lasting fault");
        }
    }

    void repairDisks() {
        diskRepairs.values().forEach(Runnable::run);
        diskRepairs.clear();
    }

    void disconnect(int node, Set<Link> links, LinkCondition condition) {
        wasHindered = true;
        disconnected.add(node);
        cluster.links().impose(node, links, condition);
    }

    void reconnect(int node) {
        disconnected.remove(node);
        cluster.links().lift(node);
    }

    /** Notes that the plan gives a node a reason to end, now or at a later start, which the node must then name. */
    void allowEnd(int node, String reason) {
        allowedEnds.computeIfAbsent(node, _ -> new HashSet<>()).add(reason);
    }

    void forbidEnd(int node, String reason) {
        allowedEnds.getOrDefault(node, new HashSet<>()).remove(reason);
    }

    /** Notes the nodes that have ended by themselves. */
    void noteEnds() {
        for (int node : List.copyOf(running)) {
            if (!cluster.node(node).isRunning()) {
                running.remove(node);
                String last = log(node, earlierLogBytes.getOrDefault(node, 0L));
                String end = "node " + node + " has ended: "
                        + last.lines()
                                .filter(line -> line.contains(" ERROR ") || line.startsWith("barnabas:"))
                                .reduce("no error is logged", (_, line) -> line);
                commentary.say("  " + end);
                if (allowedEnds.getOrDefault(node, Set.of()).stream().noneMatch(last::contains)) {
                    failures.add(end);
                }
            }
        }
    }

    List<Long> crashesMs() {
        return crashesMs;
    }

    /** Returns the ends that the plan does not explain. */
    Fact.Checked unexplainedEnds() {
        noteEnds();
        return Inspection.PROCESSES.found(starts, failures);
    }

    private String log(int node, long from) {
        try (InputStream in = Files.newInputStream(cluster.node(node).log())) {
            in.skipNBytes(from);
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the log of node " + node, e);
        }
    }
}
