package io.barnabas.cli.partition;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.cli.shared.Pause;
import io.barnabas.cli.shared.Progress;
import io.barnabas.cli.shared.Verdicts;
import io.barnabas.cli.shared.rules.Work;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.report.ReplicaCondition;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The steps of a repair of one node's replicas. Each takes any number of partitions, and notes those that fail. */
final class NodeRepair {

    /** How long a repair may show no progress; a node that is busy opens a replica within seconds. */
    static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

    /** The number of replicas that the node is asked to read at a time, so that its disks go on serving. */
    private static final int VERIFIED_AT_ONCE = 16;

    private final NodeReplicas replicas;
    private final PartitionResults results;
    private final Progress progress;
    private final int node;
    private final Map<String, LogDirDescription> directories;

    NodeRepair(NodeReplicas replicas, PartitionResults results, Progress progress) {
        this.replicas = replicas;
        this.results = results;
        this.progress = progress;
        this.node = replicas.node();
        this.directories = replicas.directories();
    }

    /** Returns the replicas for which {@code status} advises a repair. That leaves out those on a full disk. */
    List<TopicPartition> stopped() {
        Set<TopicPartition> advised = Verdicts.ask(replicas.cluster(), replicas.admin()).findings().stream()
                .filter(finding -> finding.kind() == Finding.Kind.REPLICA_STOPPED
                        && finding.nodes().contains(node))
                .flatMap(finding -> finding.partitions().stream())
                .flatMap(name -> PartitionRef.parse(name).single().stream())
                .collect(Collectors.toSet());
        // One finding may be about several nodes.
        return List.copyOf(replicas.held(failedAmong(advised)));
    }

    /** Returns the replicas that have failed, or that the node does not have although it should. */
    List<TopicPartition> failedAmong(Collection<TopicPartition> partitions) {
        Map<TopicPartition, ReplicaCondition> conditions = conditions(partitions);
        return partitions.stream()
                .filter(partition -> !works(conditions.get(partition)))
                .toList();
    }

    private static boolean works(@Nullable ReplicaCondition condition) {
        return condition != null && condition.failure().isEmpty();
    }

    private Map<TopicPartition, ReplicaCondition> conditions(Collection<TopicPartition> partitions) {
        return replicas.conditions(partitions).orElseThrow(this::noAnswer);
    }

    private CommandFailedException noAnswer() {
        return new CommandFailedException("node " + node
                + " does not respond. Repairs that have started will continue; run the same command again"
                + " for the other replicas");
    }

    /** Fails unless the node has a directory for the replicas. */
    void requireDirectory(Collection<TopicPartition> partitions) {
        partitions.forEach(this::directory);
    }

    private String directory(TopicPartition partition) {
        return PartitionRepairCommand.directory(partition, directories)
                .orElseThrow(() -> new CommandFailedException("node " + node
                        + " has no working log directory; check with 'barnabas node log-dirs " + node + "'"));
    }

    /** Has the node read all files of replicas that seem well, and returns those that were found damaged. */
    List<TopicPartition> verify(Collection<TopicPartition> partitions) {
        Map<TopicPartition, ReplicaCondition> before = conditions(partitions);
        List<TopicPartition> damaged = new ArrayList<>();
        Deque<TopicPartition> unread = new ArrayDeque<>();
        for (TopicPartition partition : partitions) {
            ReplicaCondition condition = before.get(partition);
            if (!works(condition)) {
                damaged.add(partition);
            } else if (Objects.requireNonNull(condition).end().isEmpty() && size(List.of(partition)) == 0) {
                // It has no files, so the node would never report them as read.
                results.set(List.of(partition), "well");
            } else {
                unread.add(partition);
            }
        }
        long total = size(unread);
        Set<TopicPartition> reading = new HashSet<>();
        while (!unread.isEmpty() || !reading.isEmpty()) {
            List<TopicPartition> next = new ArrayList<>();
            while (!unread.isEmpty() && reading.size() + next.size() < VERIFIED_AT_ONCE) {
                next.add(unread.remove());
            }
            reading.addAll(results.send(
                    replicas.cluster(), next, batch -> replicas.place(batch, this::directory), "was not read"));
            Map<TopicPartition, ReplicaCondition> now = conditions(reading);
            int count = reading.size();
            for (TopicPartition partition : List.copyOf(reading)) {
                ReplicaCondition condition = now.get(partition);
                if (!works(condition)) {
                    damaged.add(partition);
                    reading.remove(partition);
                } else if (Objects.requireNonNull(condition).verifiedAtMs()
                        > Objects.requireNonNull(before.get(partition)).verifiedAtMs()) {
                    results.set(List.of(partition), "well");
                    reading.remove(partition);
                }
            }
            progress.show(
                    "Reading replicas on node " + node, Work.ofBytes(total - size(unread) - size(reading), total));
            if (count > 0 && reading.size() == count) {
                Pause.ofMillis(100);
            }
        }
        return damaged;
    }

    private long size(Collection<TopicPartition> partitions) {
        return directories.values().stream()
                .flatMap(directory -> partitions.stream().map(directory.replicaInfos()::get))
                .filter(replica -> replica != null && !replica.isFuture())
                .mapToLong(ReplicaInfo::size)
                .sum();
    }

    /** Has the node delete failed replicas and copy them anew; returns those for which it has agreed. */
    List<TopicPartition> begin(Collection<TopicPartition> failed) {
        return results.send(
                replicas.cluster(), failed, batch -> replicas.place(batch, this::directory), "was not repaired");
    }

    /**
     * Waits for as long as any copy makes progress. The node answers the request before the metadata quorum has agreed, or
     * refused.
     *
     * @param noWait whether a replica is done when its copy has begun
     * @return the replicas that are done
     */
    List<TopicPartition> awaitCopies(List<TopicPartition> requested, boolean noWait) {
        ReplicaCopies copies = new ReplicaCopies(replicas.cluster(), replicas.admin());
        Set<TopicPartition> waiting = new HashSet<>(requested);
        Set<TopicPartition> begun = new HashSet<>();
        List<TopicPartition> done = new ArrayList<>();
        Map<TopicPartition, ReplicaCondition> last = Map.of();
        long progressNs = System.nanoTime();
        while (!waiting.isEmpty() && System.nanoTime() - progressNs < STALL_TIMEOUT.toNanos()) {
            MoveProgress.pause();
            Map<TopicPartition, ReplicaCondition> now = observe(copies, waiting);
            Set<TopicPartition> inSync = noWait ? Set.of() : replicas.inSync(waiting);
            int doneBefore = done.size();
            for (TopicPartition partition : List.copyOf(waiting)) {
                ReplicaCondition condition = now.get(partition);
                if (condition == null) {
                    continue;
                }
                if (condition.failure().isEmpty()) {
                    begun.add(partition);
                    if (noWait || condition.copy().isEmpty() && inSync.contains(partition)) {
                        waiting.remove(partition);
                        done.add(partition);
                    }
                } else if (begun.contains(partition)) {
                    waiting.remove(partition);
                    results.fail(
                            partition,
                            name(partition) + " has failed again: "
                                    + condition.failure().get());
                }
            }
            if (!now.equals(last)) {
                last = now;
                progressNs = System.nanoTime();
                if (results.isSingle()) {
                    now.values().forEach(this::describeCopy);
                } else if (done.size() > doneBefore && !waiting.isEmpty()) {
                    progress.step(done.size() + " of " + requested.size() + " replicas are done");
                }
            }
            progress.show("Copying to node " + node, copies.work());
        }
        for (TopicPartition partition : waiting) {
            results.fail(partition, stalled(partition, begun.contains(partition), last.get(partition)));
        }
        results.set(done, noWait ? "copying" : "repaired");
        return done;
    }

    /** Returns no conditions while the node does not answer, as during a restart, after which its copies go on. */
    private Map<TopicPartition, ReplicaCondition> observe(ReplicaCopies copies, Set<TopicPartition> partitions) {
        Map<TopicPartition, List<Integer>> receivers = new HashMap<>();
        partitions.forEach(partition -> receivers.put(partition, List.of(node)));
        return copies.observe(receivers).getOrDefault(node, Map.of());
    }

    private void describeCopy(ReplicaCondition condition) {
        condition
                .copy()
                .filter(copy -> copy.targetOffset() > copy.offset())
                .ifPresent(copy -> progress.step(
                        "node " + node + " is copying, at offset " + copy.offset() + " of " + copy.targetOffset()));
    }

    private String stalled(TopicPartition partition, boolean hasBegun, @Nullable ReplicaCondition condition) {
        return name(partition)
                + (hasBegun ? " has made no progress for " : " has not started to rebuild within ")
                + STALL_TIMEOUT.toSeconds() + " s"
                + Optional.ofNullable(condition)
                        .flatMap(ReplicaCondition::failure)
                        .map(reason -> ": " + reason)
                        .orElse("")
                + ". 'barnabas status' and the node's log show the cause";
    }

    String name(TopicPartition partition) {
        return "the replica of " + PartitionRef.name(partition) + " on node " + node;
    }
}
