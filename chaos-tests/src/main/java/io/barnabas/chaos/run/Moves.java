package io.barnabas.chaos.run;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Inspection;
import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.check.Place;
import io.barnabas.chaos.run.load.Recorder;
import io.barnabas.cli.conditions.HostCommandException;
import io.barnabas.tasks.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** The faults that move leaderships and replicas or replace disks, using the commands of an operator. */
final class Moves {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The timeout of a command. On a busy machine its JVM alone may take ten seconds to start. */
    private static final Duration COMMAND = Duration.ofSeconds(45);

    /** The timeout for copying all replicas of a node. */
    private static final Duration EVACUATION = Duration.ofSeconds(120);

    private static final Duration POLL = Duration.ofMillis(100);

    private static final Duration REPAIR_POLL = Duration.ofSeconds(2);

    private final ChaosCluster cluster;
    private final Victims victims;
    private final Recorder recorder;
    private final Findings lostJournals = new Findings("a node notices that its journal is lost");

    Moves(ChaosCluster cluster, Victims victims, Recorder recorder) {
        this.recorder = recorder;
        this.cluster = cluster;
        this.victims = victims;
    }

    /**
     * Makes a node hand over all its leaderships.
     *
     * @return the action that gives them back
     */
    Runnable drain(int node) {
        String id = Integer.toString(node);
        cluster.command(COMMAND, "node", "drain", id, "--no-wait");
        return () -> {
            cluster.command(COMMAND, "node", "drain", id, "--undo");
            cluster.command(COMMAND, "partition", "elect", "--all");
        };
    }

    /** Makes a node the leader of the metadata quorum. Healing does not undo this. */
    Runnable transferMetadata(int node) {
        cluster.command(COMMAND, "quorum", "transfer", Integer.toString(node));
        return () -> {};
    }

    /**
     * Reassigns a partition to other nodes if there are enough, or else to fewer replicas or another order.
     *
     * @param first the preferred leader
     * @return the action that restores the previous replicas
     */
    Runnable reassign(int first, int draw) {
        Optional<Victims.Replicas> found = victims.partition(draw);
        if (found.isEmpty()) {
            throw new HostCommandException("the cluster does not list its partitions");
        }
        Victims.Replicas partition = found.get();
        List<Integer> wanted = new ArrayList<>(cluster.members());
        Collections.shuffle(wanted, new Random(draw));
        wanted.remove(Integer.valueOf(first));
        wanted.addFirst(first);
        int count = partition.replicas().size();
        // Without a spare node, the partition temporarily has one replica less, or only another order.
        int size = cluster.members().size() > count ? count : Math.max(1, count - draw % 2);
        move(partition, wanted.subList(0, Math.min(size, wanted.size())));
        return () -> {
            if (!isDeleted(partition.partition())) {
                move(partition, partition.replicas());
            }
        };
    }

    /**
     * Removes a node with its disk, and starts an empty one.
     *
     * @return the action that gives the new node the vote and the replicas of the old one
     */
    Runnable replace(int lost) {
        int fresh = cluster.replace(lost);
        return () -> {
            await(() -> victims.live().contains(fresh), "node " + fresh + " has not joined");
            Set<Integer> voters = victims.voters();
            if (!voters.contains(fresh)) {
                cluster.command(COMMAND, "quorum", "add-voter", Integer.toString(fresh));
                confirm("quorum add-voter " + fresh, victims::voters, now -> now.contains(fresh));
            }
            if (voters.contains(lost)) {
                cluster.command(COMMAND, "quorum", "remove-voter", Integer.toString(lost));
                confirm("quorum remove-voter " + lost, victims::voters, now -> !now.contains(lost));
            }
            cluster.command(EVACUATION, "node", "decommission", Integer.toString(lost));
            confirm("node decommission " + lost, () -> nodesOf(_ -> true), now -> !now.contains(lost));
            cluster.forgotten(lost);
        };
    }

    /**
     * Kills a node and wipes its disk.
     *
     * @return the action that formats the disk and starts the node, which has to replicate everything from the others
     */
    Runnable replaceDisk(int node) {
        cluster.loseDisk(node);
        return () -> {
            // Until they notice that the node is down, the others count its old replicas as in sync.
            await(() -> isMissed(node), "node " + node + " is still considered live");
            cluster.startOnEmptyDisk(node);
        };
    }

    /**
     * Kills a node and deletes a file or directory of its data.
     *
     * @return the action that starts the node and repairs its failed replicas, or replaces its disk if it cannot run
     */
    Runnable loseFiles(int node, int draw) {
        cluster.node(node).loseFiles(draw);
        return () -> startAndRepair(node);
    }

    /**
     * Kills a node and deletes or damages its journal. The records are still in the page cache and on other nodes, so clients
     * would not see it if the node ignored the loss. Therefore the node must report failed replicas, or refuse to run.
     *
     * @return an action like that of {@link #loseFiles}
     */
    Runnable loseJournal(int node, int draw) {
        AtomicBoolean mustNotice = new AtomicBoolean(cluster.node(node).loseJournal(draw));
        return () -> {
            // A second attempt to heal may find the replicas repaired.
            boolean isChecked = mustNotice.getAndSet(false);
            boolean hasNoticed = startAndRepair(node);
            if (isChecked) {
                lostJournals.checked();
                if (!hasNoticed) {
                    lostJournals.broken(
                            "node " + node + " runs all replicas without its journal", Place.of("node " + node));
                }
            }
        };
    }

    /** Returns the result of the checks of {@link #loseJournal}; empty when no journal was lost. */
    Optional<Judgement> lostJournals() {
        return Optional.of(lostJournals.judgement()).filter(judgement -> judgement.checked() > 0);
    }

    /** Starts a node that has lost files, and returns whether it needed a repair or another disk. */
    private boolean startAndRepair(int node) {
        cluster.node(node).start();
        ReplicaRepair repair = new ReplicaRepair(cluster.bootstrap());
        AtomicBoolean isReplaced = new AtomicBoolean();
        boolean isRepaired = Waits.UNCHECKED.until(EVACUATION, REPAIR_POLL, () -> {
            boolean isDone = repair.isDone(node);
            if (!isDone && !cluster.node(node).isRunning()) {
                replaceDisk(node).run();
                isReplaced.set(true);
            }
            return isDone;
        });
        if (!isRepaired) {
            throw new HostCommandException("node " + node + " has replicas that have failed");
        }
        return isReplaced.get() || repair.hasFoundFailures();
    }

    private boolean isMissed(int node) {
        Set<Integer> live = victims.live();
        return !live.isEmpty() && !live.contains(node);
    }

    private static void await(BooleanSupplier condition, String otherwise) {
        if (!Waits.UNCHECKED.until(TIMEOUT, POLL, condition::getAsBoolean)) {
            throw new HostCommandException(otherwise + " after " + TIMEOUT.toSeconds() + " s");
        }
    }

    private boolean isDeleted(TopicPartition partition) {
        List<Victims.Replicas> present = victims.partitions();
        return !present.isEmpty()
                && present.stream().noneMatch(one -> one.partition().equals(partition));
    }

    private void move(Victims.Replicas partition, List<Integer> replicas) {
        cluster.command(
                COMMAND,
                "partition",
                "move",
                partition.partition().topic() + ":" + partition.partition().partition(),
                "--to",
                String.join(",", replicas.stream().map(String::valueOf).toList()),
                "--no-wait");
        // A move adds its replicas at once. A topic that is not on all nodes may have been created again on others.
        if (partition.replicas().size() == cluster.members().size()) {
            confirm(
                    "partition move " + partition.partition() + " --to " + replicas,
                    () -> nodesOf(partition.partition()::equals),
                    now -> now.containsAll(replicas));
        }
    }

    private Set<Integer> nodesOf(Predicate<TopicPartition> selected) {
        return victims.partitions().stream()
                .filter(one -> selected.test(one.partition()))
                .flatMap(one -> one.replicas().stream())
                .collect(Collectors.toSet());
    }

    /** Notes whether the result of a command is seen within a few seconds. No nodes are no answer, and no wrong one. */
    private void confirm(String command, Supplier<Set<Integer>> nodes, Predicate<Set<Integer>> isResult) {
        Set<Integer> seen = Waits.UNCHECKED.poll(TIMEOUT, POLL, nodes::get, isResult.or(Set::isEmpty));
        if (!seen.isEmpty()) {
            recorder.note(Inspection.success(command, isResult.test(seen)));
        }
    }
}
