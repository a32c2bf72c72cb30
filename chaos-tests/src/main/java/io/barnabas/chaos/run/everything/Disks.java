package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.cli.conditions.HostCommand;
import io.barnabas.cli.shared.FileTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Replaces and damages the disks of stopped nodes, and notes which records lose a copy by that. For one thread. */
final class Disks {

    private final ChaosCluster cluster;

    /** The keys of the records that each node has had, and that the operator has not given back. */
    private final Map<Integer, Set<String>> taken = new HashMap<>();

    private final Set<String> destroyed = new HashSet<>();
    private final Set<Integer> changed = new TreeSet<>();
    private final Set<Integer> withoutMetadata = new TreeSet<>();
    private final StoredKeys stored = new StoredKeys();

    Disks(ChaosCluster cluster) {
        this.cluster = cluster;
    }

    /** Whether the operator has ever replaced or damaged the node's disk. */
    boolean wasChanged(int node) {
        return changed.contains(node);
    }

    /** Returns the nodes whose metadata the operator has ever removed or replaced. */
    Set<Integer> withoutMetadata() {
        return withoutMetadata;
    }

    /** Returns the keys of the records that have lost a copy. */
    Set<String> reduced() {
        return taken.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
    }

    boolean hasCopy(int node, String name) {
        return Files.exists(copy(node, name));
    }

    private Path copy(int node, String name) {
        return cluster.node(node).data().resolveSibling(name);
    }

    /** Copies the disk of a node that is stopped or frozen, unless the copy exists. */
    void takeCopy(int node, String name) {
        if (!hasCopy(node, name)) {
            copyTo(node, copy(node, name));
        }
    }

    void copyTo(int node, Path directory) {
        HostCommand.run("cp", "-a", cluster.node(node).data() + "/.", directory.toString());
    }

    void restoreCopy(int node, String name) {
        withoutMetadata.add(node);
        change(node, () -> {
            cluster.loseDisk(node);
            HostCommand.run(
                    "cp",
                    "-a",
                    copy(node, name) + "/.",
                    cluster.node(node).data().toString());
            HostCommand.run("sync", "--file-system", cluster.node(node).data().toString());
            FileTree.delete(copy(node, name));
        });
    }

    /** Puts back a disk. The replicas that the node has got meanwhile are lost, even if that disk has older ones. */
    void restoreWithOtherLogs(int node, String name) {
        Set<String> removed = keysOn(node);
        restoreCopy(node, name);
        taken.computeIfAbsent(node, _ -> new HashSet<>()).addAll(removed);
    }

    /** Notes records that a restored disk has without their commit, so that compaction erases them as aborted. */
    void loseCommits(int node, Set<String> keys) {
        taken.computeIfAbsent(node, _ -> new HashSet<>()).addAll(keys);
        destroyed.addAll(keys);
    }

    /** Replaces the disk by an empty one, which is not formatted. */
    void replace(int node) {
        withoutMetadata.add(node);
        change(node, () -> cluster.loseDisk(node));
    }

    void loseDirectory(int node, String name) {
        Path directory = cluster.node(node).data().resolve(name);
        if (!Files.exists(directory)) {
            return;
        }
        if (name.equals("metadata")) {
            withoutMetadata.add(node);
        }
        if (name.equals("partitions") || name.equals("journal")) {
            change(node, () -> FileTree.delete(directory));
        } else {
            // No record is lost, even if the journal can no longer be dumped.
            changed.add(node);
            FileTree.delete(directory);
        }
    }

    private void change(int node, Runnable change) {
        changed.add(node);
        Set<String> removed = keysOn(node);
        change.run();
        Set<String> kept = keysOn(node);
        removed.removeAll(kept);
        Set<String> lacking = taken.computeIfAbsent(node, _ -> new HashSet<>());
        lacking.addAll(removed);
        lacking.removeAll(kept);
        IntStream.rangeClosed(1, RandomPlan.MAX_NODES)
                .filter(other -> other != node)
                .forEach(other -> removed.removeAll(keysOn(other)));
        destroyed.addAll(removed);
        destroyed.removeAll(kept);
    }

    /**
     * Returns the keys of the records whose last copy the operator has removed.
     *
     * @param doubled the keys that must have had a second copy, so that the loss of one disk does not explain their loss
     */
    Set<String> destroyed(Set<String> doubled) {
        return destroyed.stream()
                .filter(key -> !doubled.contains(key) || lostCopies(key) > 1)
                .collect(Collectors.toSet());
    }

    private long lostCopies(String key) {
        return taken.values().stream().filter(keys -> keys.contains(key)).count();
    }

    /** Notes the producer ids of the records that are on the disks now, before they are replaced or expire. */
    void noteProducerIds() {
        cluster.nodes().forEach(node -> keysOn(node.id()));
    }

    /** Returns the producer ids with which each key was stored when a disk was read. */
    Map<String, Set<Long>> producerIds() {
        return stored.producerIds();
    }

    /** Returns the number of disks that have each key. */
    Map<String, Integer> count() {
        Map<String, Integer> counts = new HashMap<>();
        cluster.nodes().forEach(node -> keysOn(node.id()).forEach(key -> counts.merge(key, 1, Integer::sum)));
        return counts;
    }

    /** Returns the keys in the replicas of a stopped node, without those that are set aside. */
    Set<String> keysInReplicas(int node) {
        return stored.inReplicas(cluster.node(node).data());
    }

    /** Returns the keys in the segments of a node, which may run, without those that are set aside. */
    Set<String> keysInSegments(int node) {
        return stored.inSegments(cluster.node(node).data());
    }

    Set<String> keysSetAside(int node) {
        return stored.inSetAside(cluster.node(node).data());
    }

    /** Reads all segments on a disk, all that is set aside, and the journal of a stopped node. */
    private Set<String> keysOn(int node) {
        Set<String> keys = stored.inAllFiles(cluster.node(node).data());
        if (!cluster.node(node).isRunning()) {
            keys.addAll(keysInReplicas(node));
        }
        return keys;
    }
}
