package io.barnabas.chaos.run;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.rules.check.Convergence;
import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.check.Place;
import io.barnabas.chaos.rules.plan.Fault;
import io.barnabas.chaos.rules.plan.Victim;
import io.barnabas.chaos.run.load.Recorder;
import io.barnabas.cli.balance.BalancerClient;
import io.barnabas.cli.conditions.HostCommandException;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.admin.message.balance.BalanceReport;
import io.barnabas.net.admin.message.balance.BalanceRequest;
import io.barnabas.net.common.text.Causes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.TopicPartition;

/**
 * The part of a run that concerns the balancer. It changes the cluster, kills a node during the moves that follow, and
 * checks that the cluster converges. Until the end it watches with Kafka's admin API only, since a request for the
 * balancer's status starts a round, and would hide a balancer that does nothing by itself. For one thread.
 */
final class BalanceTrial {

    /** The usual replication factor, and the highest: the cluster may shrink to three nodes. */
    static final int REPLICAS = 3;

    /** The lowest replication factor, with which a partition survives the loss of a disk. */
    private static final int FEWEST_REPLICAS = 2;

    /** The number of nodes by which the cluster may grow. */
    static final int SPARES = 2;

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration STOPPING = Duration.ofSeconds(30);
    private static final int LONGEST_DOWNTIME_MS = 4_000;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long PROGRESS_NS = TimeUnit.SECONDS.toNanos(10);

    private final ChaosCluster cluster;
    private final Victims victims;
    private final BalancerClient balancer;
    private final Recorder recorder;
    private final Commentary commentary;

    /** The number of nodes at the start, which is that of the voters, and below which the cluster does not shrink. */
    private final int founders;

    /** The replication factors that the topics of the workloads should have. */
    private final Map<String, Integer> factors = new TreeMap<>();

    private final Findings converged = new Findings("the cluster converges after each change");
    private final Findings moved = new Findings("the balancer moves replicas");
    private final Findings interrupted = new Findings("nodes are killed during moves");

    /** Thrown when the cluster has not reached a state in time. */
    private static final class StuckException extends Exception {
        private static final long serialVersionUID = 1L;

        StuckException(String message) {
            super(message);
        }
    }

    /** The steps that follow a change. */
    @FunctionalInterface
    private interface Sequel {
        void run() throws StuckException;
    }

    BalanceTrial(ChaosCluster cluster, Admin admin, Victims victims, Recorder recorder, Commentary commentary) {
        this.cluster = cluster;
        this.victims = victims;
        this.balancer = new BalancerClient(new ClusterClient(cluster.bootstrap()), admin);
        this.recorder = recorder;
        this.commentary = commentary;
        this.founders = cluster.members().size();
    }

    /** Returns the node settings with which the balancer acts within seconds, and begins only a few moves at a time. */
    static Map<String, String> settings(int nodes) {
        return Map.of(
                "balance.voters", Integer.toString(nodes),
                "balance.heal.after.ms", "10000",
                "balance.interval.ms", "2000",
                "balance.budget.bytes", "200000",
                "balance.manual.hold.ms", "10000",
                "balance.traffic.window.ms", "10000",
                "leader.imbalance.check.interval.seconds", "2");
    }

    /** Notes the replication factors of the workloads' topics, before any client creates or deletes others. */
    void noteTopics() {
        // A node that is asked may be a moment behind the others.
        BucketTrial.await(TIMEOUT, () -> {
            factors.clear();
            victims.partitions()
                    .forEach(one ->
                            factors.put(one.partition().topic(), one.replicas().size()));
            return !factors.isEmpty();
        });
    }

    /**
     * Begins a change of the cluster.
     *
     * @param node the node that leaves, if one does
     * @return the action that completes the change, and waits until the cluster has converged
     * @throws HostCommandException after a change from which the cluster has not converged: it may not survive another
     */
    Runnable cause(Fault.OfBalancer fault, int node) {
        if (converged.judgement().broken() > 0) {
            throw new HostCommandException("the cluster has not converged since an earlier change");
        }
        SplittableRandom random = new SplittableRandom(fault.draw());
        Set<Replica> before = replicas();
        Sequel sequel = switch (fault) {
            case Fault.AddNode _ -> {
                add();
                yield () -> killDuringMove(random);
            }
            case Fault.ChangeFactors _ -> () -> changeFactors(random);
            case Fault.Decommission _ -> {
                if (needsSuccessor(random)) {
                    add();
                }
                yield () -> decommission(node, random);
            }
            case Fault.LoseNode _ -> {
                boolean isReplaced = needsSuccessor(random);
                cluster.remove(node).kill();
                if (isReplaced) {
                    add();
                }
                yield () -> {
                    killDuringMove(random);
                    await(this::difference);
                    commentary.say("the cluster has healed; node " + node + " is unregistered");
                    await(() -> order(decommissioning(node)));
                    awaitUnregistered(node);
                };
            }
        };
        return () -> judge(fault.kind(), () -> {
            sequel.run();
            await(this::difference);
            countMoves(before);
        });
    }

    private void judge(String change, Sequel sequel) {
        converged.checked();
        try {
            sequel.run();
        } catch (StuckException e) {
            String why = change + ": after " + TIMEOUT.toSeconds() + " s " + Causes.message(e);
            commentary.say(why);
            cluster.members().forEach(id -> cluster.node(id).logThreads());
            converged.broken(why, Place.of("cluster"));
        }
    }

    private void add() {
        commentary.say("node " + cluster.add() + " joins");
    }

    /** Decides whether a node joins for one that leaves. The cluster keeps room for a node that joins by itself. */
    private boolean needsSuccessor(SplittableRandom random) {
        int extra = cluster.members().size() - founders;
        return random.nextBoolean() ? extra < SPARES : extra == 0;
    }

    /** Gives the topics with the fewest replicas the usual number, and another topic the fewest. */
    private void changeFactors(SplittableRandom random) throws StuckException {
        List<String> usual = topicsWith(REPLICAS);
        setFactor(topicsWith(FEWEST_REPLICAS), REPLICAS);
        setFactor(List.of(usual.get(random.nextInt(usual.size()))), FEWEST_REPLICAS);
        killDuringMove(random);
    }

    private List<String> topicsWith(int factor) {
        return factors.keySet().stream()
                .filter(topic -> Integer.valueOf(factor).equals(factors.get(topic)))
                .toList();
    }

    private void setFactor(List<String> topics, int factor) throws StuckException {
        commentary.say("replication factor " + factor + " for " + String.join(", ", topics));
        await(() -> order(new BalanceRequest(
                BalanceRequest.Action.SET_REPLICATION_FACTOR, topics, factor, false, List.of(), false)));
        topics.forEach(topic -> factors.put(topic, factor));
    }

    private void decommission(int node, SplittableRandom random) throws StuckException {
        // The order is refused until a successor can take the replicas.
        await(() -> order(decommissioning(node)));
        // A node that is empty while it is down is unregistered, and has to return as a decommissioned one.
        killDuringMove(random, () -> remainderOn(node));
        await(() -> absence().or(() -> remainderOn(node)));
        commentary.say("node " + node + " has no replicas, is not a voter, and is stopped");
        cluster.remove(node).terminate();
        cluster.node(node).awaitEnd(STOPPING);
        awaitUnregistered(node);
    }

    private static BalanceRequest decommissioning(int node) {
        return BalanceRequest.forNodes(BalanceRequest.Action.DECOMMISSION, List.of(node), false);
    }

    /** Gives an order, and returns the reason if it was not accepted. */
    private Optional<String> order(BalanceRequest request) {
        try {
            balancer.ask(request);
            return Optional.empty();
        } catch (CommandFailedException e) {
            return Optional.of(Causes.message(e));
        }
    }

    private Optional<String> remainderOn(int node) {
        Set<Replica> replicas = replicas();
        Set<Integer> voters = victims.voters();
        boolean isEmpty = !replicas.isEmpty()
                && !voters.isEmpty()
                && !voters.contains(node)
                && replicas.stream().noneMatch(replica -> replica.node() == node);
        return isEmpty ? Optional.empty() : Optional.of("node " + node + " still has replicas or is a voter");
    }

    private void awaitUnregistered(int node) throws StuckException {
        await(() -> victims.isRegistered(node).orElse(true)
                ? Optional.of("node " + node + " is still registered")
                : Optional.empty());
        cluster.loseDisk(node);
        cluster.forgotten(node);
    }

    private void killDuringMove(SplittableRandom random) throws StuckException {
        killDuringMove(random, this::difference);
    }

    /**
     * Waits for a move that copies a replica, kills a node that takes part in it or the quorum's leader, and starts it again.
     *
     * @param work returns what the balancer has left to do
     */
    private void killDuringMove(SplittableRandom random, Supplier<Optional<String>> work) throws StuckException {
        int role = random.nextInt(3);
        int downtimeMs = random.nextInt(LONGEST_DOWNTIME_MS);
        List<Victims.Found> found = new ArrayList<>();
        await(() -> {
            victims.moves().orElse(Map.of()).entrySet().stream()
                    .filter(move -> !move.getValue().addingReplicas().isEmpty())
                    .findFirst()
                    .flatMap(move -> participant(role, move.getKey(), move.getValue()))
                    .ifPresent(found::add);
            return found.isEmpty() ? work.get() : Optional.empty();
        });
        if (found.isEmpty()) {
            commentary.say("the moves have ended before a node could be killed");
            return;
        }
        int node = found.getFirst().nodes().getFirst();
        List<String> targets = List.of("node " + node, found.getFirst().why());
        long fault = recorder.faultBegins("kill", targets);
        cluster.node(node).kill();
        interrupted.checked();
        commentary.say("kill of " + String.join(", ", targets) + ", for " + downtimeMs + " ms");
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(downtimeMs));
        cluster.node(node).start();
        recorder.faultEnds(fault);
    }

    private Optional<Victims.Found> participant(int role, TopicPartition partition, PartitionReassignment move) {
        Victims.Found found = switch (role) {
            case 0 -> new Victims.Found(move.addingReplicas(), "receives " + partition);
            case 1 ->
                new Victims.Found(
                        move.replicas().stream()
                                .filter(node -> !move.addingReplicas().contains(node))
                                .filter(cluster.members()::contains)
                                .toList(),
                        "has " + partition + ", which moves");
            default -> victims.find(new Victim.MetadataLeader(), Set.of());
        };
        return Optional.of(found)
                .filter(one -> !one.nodes().isEmpty()
                        && cluster.members().contains(one.nodes().getFirst()));
    }

    /** Returns why not all nodes are live. */
    private Optional<String> absence() {
        Set<Integer> absent = cluster.members();
        absent.removeAll(victims.live());
        return absent.isEmpty() ? Optional.empty() : Optional.of("nodes " + absent + " are not alive");
    }

    /** Returns why the cluster has not converged. */
    private Optional<String> difference() {
        List<Convergence.Placement> partitions = victims.partitions().stream()
                .map(one -> new Convergence.Placement(one.partition(), one.leader(), one.replicas()))
                .toList();
        Optional<Map<TopicPartition, PartitionReassignment>> moves = victims.moves();
        if (moves.isEmpty()) {
            return Optional.of("the cluster does not list its moves");
        }
        return new Convergence(cluster.members(), founders, factors, REPLICAS)
                .difference(partitions, moves.get().keySet(), victims.voters())
                .or(() -> victims.lacking(Set.of()));
    }

    private record Replica(TopicPartition partition, int node) {}

    private Set<Replica> replicas() {
        return victims.partitions().stream()
                .flatMap(one -> one.replicas().stream().map(node -> new Replica(one.partition(), node)))
                .collect(Collectors.toSet());
    }

    /** Counts the new replicas of the workloads' topics, which only the balancer can have made. */
    private void countMoves(Set<Replica> before) {
        Set<TopicPartition> known = before.stream().map(Replica::partition).collect(Collectors.toSet());
        long count = replicas().stream()
                .filter(replica -> factors.containsKey(replica.partition().topic()))
                .filter(replica -> known.contains(replica.partition()) && !before.contains(replica))
                .count();
        moved.checked(count);
        commentary.say("converged on nodes " + cluster.members() + " with voters " + new TreeSet<>(victims.voters())
                + " and " + count + " new replicas");
    }

    /**
     * Checks the cluster once more, when the clients have stopped, and asks the balancer whether it has work left.
     *
     * @return the results of all checks
     */
    List<Judgement> finish() {
        if (converged.judgement().broken() == 0) {
            judge("at the end", () -> await(() -> difference().or(this::workLeft)));
        }
        if (moved.judgement().checked() == 0) {
            moved.broken("the balancer has completed no move", Place.of("cluster"));
        }
        if (interrupted.judgement().checked() == 0) {
            interrupted.undecided("no move was observed in progress; raise --duration");
        }
        return List.of(converged.judgement(), moved.judgement(), interrupted.judgement());
    }

    private Optional<String> workLeft() {
        return balancer.statusIfAny(Duration.ofSeconds(10))
                        .filter(this::isAtGoal)
                        .isPresent()
                ? Optional.empty()
                : Optional.of("'barnabas balance' does not answer, or shows work or a node that is gone");
    }

    private boolean isAtGoal(BalanceReport report) {
        return report.moving().count() == 0
                && report.planned().count() == 0
                && report.replicationFactors().isEmpty()
                && report.nodes().size() == cluster.members().size();
    }

    /** Waits until there is no obstacle. */
    private void await(Supplier<Optional<String>> obstacle) throws StuckException {
        long startNs = System.nanoTime();
        long nextWordNs = startNs + PROGRESS_NS;
        for (Optional<String> found = obstacle.get(); found.isPresent(); found = obstacle.get()) {
            if (System.nanoTime() - startNs > TIMEOUT.toNanos()) {
                throw new StuckException(found.get());
            }
            if (System.nanoTime() - nextWordNs > 0) {
                nextWordNs = System.nanoTime() + PROGRESS_NS;
                commentary.say("waits: " + found.get());
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }
}
