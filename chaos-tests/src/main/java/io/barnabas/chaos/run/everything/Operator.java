package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.rules.everything.Excuse;
import io.barnabas.chaos.rules.everything.PlanStep;
import io.barnabas.chaos.rules.everything.PlanText;
import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.rules.plan.Link;
import io.barnabas.chaos.rules.plan.LinkCondition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Carries out the steps of a plan. For one thread. */
final class Operator {

    private static final String REAL_DISK = "real-disk";
    private static final String SNAPSHOT = "snapshot";

    private final RandomPlan plan;
    private final Site site;
    private final ChaosCluster cluster;
    private final Machines machines;
    private final Disks disks;
    private final List<Thread> background = new ArrayList<>();
    private final Set<Integer> removed = new TreeSet<>();

    Operator(RandomPlan plan, Site site) {
        this.plan = plan;
        this.site = site;
        this.cluster = site.cluster();
        this.machines = site.machines();
        this.disks = site.disks();
    }

    /** Carries out all steps, and returns the nodes that were decommissioned. */
    Set<Integer> run() throws InterruptedException {
        for (PlanStep step : plan.steps()) {
            site.commentary().say(PlanText.line(step));
            List<Integer> nodes =
                    step.nodes().stream().filter(machines.installed()::contains).toList();
            if (nodes.isEmpty() == step.nodes().isEmpty()) {
                carryOut(step, nodes);
            }
            Thread.sleep(Duration.ofSeconds(step.pauseSeconds()));
        }
        for (Thread command : background) {
            command.join();
        }
        return removed;
    }

    private void carryOut(PlanStep step, List<Integer> nodes) throws InterruptedException {
        String topic = step.topic();
        switch (step.action()) {
            case STOP -> machines.stop(nodes);
            case CUT_POWER -> machines.cutPower(nodes, Long.hashCode(plan.seed()));
            case JOIN -> machines.join();
            case MOVE ->
                command(
                        step,
                        "partition move " + topic + ":0 --yes --to "
                                + nodes.stream().map(String::valueOf).collect(Collectors.joining(",")));
            case SET_REPLICAS -> command(step, "topic alter " + topic + " --yes --replication-factor " + step.value());
            case ADD_PARTITIONS -> command(step, "topic add-partitions " + topic + " --total " + step.value());
            case BALANCE -> command(step, "balance --apply");
            case RECREATE_TOPIC -> recreate(step);
            case RECOVER_PARTITIONS -> {
                for (Terminal.Wait wait : Terminal.Wait.USUAL.in(step.manner())) {
                    site.recoveries()
                            .noteLosses(
                                    site.terminal().run("partition recover --yes " + topic, wait),
                                    Excuse.Kind.CHOSEN_RECOVERY);
                }
            }
            default -> {
                for (int node : nodes) {
                    carryOutOn(node, step);
                }
            }
        }
    }

    private void carryOutOn(int node, PlanStep step) throws InterruptedException {
        Set<Integer> all =
                IntStream.rangeClosed(1, RandomPlan.MAX_NODES).boxed().collect(Collectors.toSet());
        switch (step.action()) {
            case KILL -> machines.kill(node);
            case START -> machines.start(node);
            case FREEZE -> machines.freeze(node);
            case THAW -> machines.thaw(node);
            case FILL_DISK -> machines.fillDisk(node);
            case FREE_DISK -> cluster.node(node).freeDisk();
            case STALL_DISK -> machines.stallDisk(node);
            case ISOLATE -> machines.disconnect(node, Link.between(Set.of(node), all), new LinkCondition.Cut());
            case CUT_LINK ->
                machines.disconnect(
                        node,
                        Link.between(Set.of(node), Set.of(node % RandomPlan.FIRST_NODES + 1)),
                        new LinkCondition.Cut());
            case WRONG_MTU -> machines.disconnect(node, Link.from(Set.of(node), all), new LinkCondition.WrongMtu());
            case RECONNECT -> machines.reconnect(node);
            case EMPTY_MOUNT -> {
                takeDown(node);
                disks.takeCopy(node, REAL_DISK);
                disks.replace(node);
                machines.startOnEmptyDisk(node);
            }
            case RETURN_DISK -> restore(node, REAL_DISK);
            case COPY_DISK -> {
                cluster.node(node).freeDisk();
                machines.freeze(node);
                disks.takeCopy(node, SNAPSHOT);
                machines.thaw(node);
            }
            case RESTORE_COPY -> {
                if (restore(node, SNAPSHOT)) {
                    site.ledger().excuses.add(new Excuse(Excuse.Kind.OUTDATED_DISK, Excuse.ALL_TOPICS, Long.MAX_VALUE));
                }
            }
            case LOSE_DIRECTORY -> {
                takeDown(node);
                disks.loseDirectory(node, step.value());
                machines.start(node);
            }
            case RECOVER_QUORUM -> site.recoveries().recoverQuorum(node, step.manner());
            case DECOMMISSION -> {
                if (succeeds(step, "node decommission " + node + " --keep-running --yes")) {
                    removed.add(node);
                    machines.stop(List.of(node));
                }
            }
            default -> throw new IllegalArgumentException(step.action() + " is not an action on one node");
        }
    }

    private void takeDown(int node) {
        machines.kill(node);
        cluster.node(node).freeDisk();
    }

    private boolean restore(int node, String copy) {
        boolean exists = disks.hasCopy(node, copy);
        if (exists) {
            takeDown(node);
            disks.restoreCopy(node, copy);
            machines.start(node);
        }
        return exists;
    }

    /** Deletes a topic and creates it again, unless its producer is faster. */
    private void recreate(PlanStep step) throws InterruptedException {
        boolean isDeleted = succeeds(step, "topic delete --yes " + step.topic());
        for (PlanTopic topic : plan.topics()) {
            if (topic.name().equals(step.topic())) {
                site.terminal().run(Clients.creation(topic), Terminal.Wait.USUAL);
            }
        }
        // A node that misses the deletion still accepts records for the old topic, and a deletion that failed may yet
        // happen.
        long untilMs = isDeleted && machines.areWell() ? site.ledger().nowMs() : Long.MAX_VALUE;
        site.ledger().excuses.add(new Excuse(Excuse.Kind.DELETED, step.topic(), untilMs));
    }

    private void command(PlanStep step, String command) throws InterruptedException {
        if (step.manner() != PlanStep.Manner.BACKGROUND) {
            succeeds(step, command);
            return;
        }
        background.add(Thread.ofVirtual().start(() -> {
            try {
                succeeds(step, command);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    private boolean succeeds(PlanStep step, String command) throws InterruptedException {
        boolean hasSucceeded = false;
        for (Terminal.Wait wait : Terminal.Wait.USUAL.in(step.manner())) {
            hasSucceeded = site.terminal().run(command, wait).exit() == 0;
        }
        return hasSucceeded;
    }
}
