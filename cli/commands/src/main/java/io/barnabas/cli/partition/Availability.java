package io.barnabas.cli.partition;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Verdicts;
import io.barnabas.net.admin.health.rules.Cause;
import io.barnabas.net.admin.health.rules.PartitionHealth;
import io.barnabas.net.admin.health.rules.ReplicaHealth;
import io.barnabas.net.admin.health.rules.Verdict;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;

/** Asks the nodes which partitions cannot commit, for commands that must not act on them or that are to bring them back. */
public final class Availability {

    /** Longer than an election, and than the time after which a silent node is fenced. */
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(20);

    private final ClusterClient cluster;
    private final Admin admin;

    public Availability(ClusterClient cluster, Admin admin) {
        this.cluster = cluster;
        this.admin = admin;
    }

    /** Returns those of some partitions that cannot commit. Waits a while for elections and for nodes that do not answer. */
    public List<PartitionHealth> offline(Predicate<TopicPartition> among) {
        return poll(among, Availability::isUndecided, SETTLE_TIMEOUT);
    }

    /**
     * Returns the partitions that have a leader to copy from, and fails the others: without a leader, a damaged replica may hold
     * the last records.
     */
    List<TopicPartition> withSourceForCopy(Collection<TopicPartition> partitions, PartitionResults results) {
        Set<TopicPartition> sourced = new HashSet<>(partitions);
        if (sourced.isEmpty()) {
            return List.of();
        }
        for (PartitionHealth offline : offline(sourced::contains)) {
            if (offline.cause().lacksMajority() || isUndecided(offline)) {
                sourced.remove(id(offline));
                results.fail(
                        id(offline), "there is no leader to copy from, so nothing was changed. " + explain(offline));
            }
        }
        return partitions.stream().filter(sourced::contains).toList();
    }

    private static boolean isUndecided(PartitionHealth partition) {
        return partition.cause() == Cause.NO_LEADER || partition.cause() == Cause.NO_ANSWER;
    }

    /**
     * Waits until some partitions can commit.
     *
     * @return those that still cannot after the timeout
     */
    List<PartitionHealth> awaitOnline(Predicate<TopicPartition> among, Duration timeout) {
        return poll(among, partition -> true, timeout);
    }

    private List<PartitionHealth> poll(
            Predicate<TopicPartition> among, Predicate<PartitionHealth> isAwaited, Duration timeout) {
        long begun = System.nanoTime();
        while (true) {
            Verdict verdict = Verdicts.ask(cluster, admin);
            Duration waited = Duration.ofNanos(System.nanoTime() - begun);
            if (verdict.hasQuorum()) {
                List<PartitionHealth> offline = verdict.unavailable().stream()
                        .filter(partition -> among.test(id(partition)))
                        .toList();
                if (offline.stream().noneMatch(isAwaited) || waited.compareTo(timeout) > 0) {
                    return offline;
                }
            } else if (waited.compareTo(SETTLE_TIMEOUT) > 0) {
                throw new CommandFailedException(
                        "the metadata quorum has no leader. Start a majority of its voters; if their disks"
                                + " are lost, see docs/operate/recover/majority-lost.md");
            }
            MoveProgress.pause();
        }
    }

    static TopicPartition id(PartitionHealth partition) {
        return new TopicPartition(partition.topic(), partition.partition());
    }

    /** Returns the nodes of a partition's replicas that are fenced. */
    public static List<Integer> down(PartitionHealth partition) {
        return partition.nodes(ReplicaHealth.State.DOWN);
    }

    /** Returns why a partition cannot commit and what to do, beginning with the remedy that loses no records. */
    public static String explain(PartitionHealth partition) {
        String recover = "'barnabas partition recover " + partition.name() + "'";
        String remedy = switch (partition.cause()) {
            case NODES_DOWN -> {
                List<Integer> down = down(partition);
                yield "Start " + nodes(down) + ". If that is impossible, see docs/operate/recover/partition-offline.md";
            }
            case DISK_FULL -> "Free some disk space; see docs/operate/recover/disks.md#a-disk-is-full";
            case REPLICAS_STOPPED, REPLICAS_LOST -> "Run " + recover + " to continue with the records that are left";
            default -> "Run 'barnabas status' to see what to do";
        };
        return partition.name() + " cannot commit: " + partition.cause().description() + ". " + remedy;
    }

    /** Returns {@code node 1} or {@code nodes 1, 2}. */
    static String nodes(List<Integer> ids) {
        return (ids.size() == 1 ? "node " : "nodes ")
                + ids.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
