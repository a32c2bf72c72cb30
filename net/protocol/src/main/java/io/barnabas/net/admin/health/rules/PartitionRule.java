package io.barnabas.net.admin.health.rules;

import static io.barnabas.net.admin.health.rules.ReplicaHealth.State.DOWN;
import static io.barnabas.net.admin.health.rules.ReplicaHealth.State.NOT_OPEN;
import static io.barnabas.net.admin.health.rules.ReplicaHealth.State.SILENT;
import static io.barnabas.net.admin.health.rules.ReplicaHealth.State.STOPPED;
import static io.barnabas.net.admin.health.rules.ReplicaHealth.State.WORKING;

import io.barnabas.net.admin.health.rules.NodeReport.Leadership;
import io.barnabas.net.common.config.RequiredCopies;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a partition can commit. It is online only when a replica says that it leads, and enough voters both answer
 * that leader and say themselves that they work. The leader in the metadata is not consulted: it stays there until another one
 * is elected, which may be never.
 */
final class PartitionRule {

    private final ClusterLayout.Topic topic;
    private final ClusterLayout.Partition partition;
    private final List<ReplicaHealth> replicas = new ArrayList<>();
    private @Nullable Leader leader;
    private boolean hasFullDisk;

    private record Leader(int node, Leadership state, boolean refusesProducers) {}

    /**
     * @param fenced the nodes that are down
     * @param reports the answers by node; a node that has not answered has none
     */
    PartitionRule(
            ClusterLayout.Topic topic,
            ClusterLayout.Partition partition,
            Set<Integer> fenced,
            Map<Integer, NodeReport> reports) {
        this.topic = topic;
        this.partition = partition;
        TopicPartition id = new TopicPartition(topic.name(), partition.number());
        for (int node : partition.replicas()) {
            boolean votes = partition.voters().contains(node);
            NodeReport report = reports.get(node);
            NodeReport.Replica replica =
                    report == null ? null : report.replicas().get(id);
            hasFullDisk |= report != null && report.isOnFullDisk(id);
            if (report == null) {
                replicas.add(new ReplicaHealth(node, fenced.contains(node) ? DOWN : SILENT, votes, null, false));
            } else if (replica == null) {
                replicas.add(new ReplicaHealth(node, NOT_OPEN, votes, null, false));
            } else if (replica.failure().isPresent()) {
                replicas.add(new ReplicaHealth(
                        node, STOPPED, votes, replica.failure().get(), report.isOutOfSpace(replica)));
            } else {
                String failure =
                        replica.leadership().flatMap(Leadership::writeFailure).orElse(null);
                replicas.add(new ReplicaHealth(node, WORKING, votes, failure, false));
                replica.leadership()
                        .ifPresent(state -> noteLeader(new Leader(node, state, replica.refusesProducers())));
            }
        }
    }

    /** Nodes answer at different moments, so two replicas may say that they lead. The later epoch holds. */
    private void noteLeader(Leader claim) {
        if (leader == null || claim.state().epoch() > leader.state().epoch()) {
            leader = claim;
        }
    }

    PartitionHealth health() {
        Cause cause = cause();
        PartitionHealth.State state = switch (cause) {
            case NONE -> PartitionHealth.State.ONLINE;
            case NO_ANSWER -> PartitionHealth.State.UNKNOWN;
            default -> PartitionHealth.State.OFFLINE;
        };
        List<Integer> inSync = replicas.stream()
                .filter(replica -> replica.state() == WORKING && isReached(replica))
                .map(ReplicaHealth::node)
                .filter(node -> node == leaderNode() || partition.inSync().contains(node))
                .toList();
        return new PartitionHealth(
                topic.name(),
                partition.number(),
                state,
                cause,
                leaderNode(),
                inSync,
                cause == Cause.NONE
                        && (inSync.size() < partition.replicationFactor()
                                || count(replica -> replica.state() == NOT_OPEN) > 0),
                List.copyOf(replicas));
    }

    /**
     * Whether the state is one that elections, new topics and changes of the ISR pass through for a moment. It is worth a
     * second look before it is reported.
     */
    boolean isInTransition() {
        return switch (cause()) {
            case NO_LEADER -> true;
            case NONE, MIN_INSYNC_REPLICAS ->
                replicas.stream()
                        .anyMatch(replica -> replica.state() == NOT_OPEN
                                || partition.inSync().contains(replica.node())
                                        && replica.state() == WORKING
                                        && !isReached(replica));
            // The nodes take back a change of members that waits for lost replicas, and the others may then be enough.
            case NODES_DOWN, DISK_FULL, REPLICAS_STOPPED, REPLICAS_LOST ->
                partition.next().isPresent();
            default -> false;
        };
    }

    private int leaderNode() {
        return leader == null ? -1 : leader.node();
    }

    private boolean isReached(ReplicaHealth replica) {
        if (leader == null) {
            return false;
        }
        Set<Integer> reached = leader.state().reached();
        return reached.isEmpty() ? replica.voter() : reached.contains(replica.node());
    }

    private Cause cause() {
        int majority = partition.members() / 2 + 1;
        if (leader == null) {
            return count(replica -> replica.state() == SILENT) > 0
                    ? Cause.NO_ANSWER
                    : withoutCommits(majority, majority);
        }
        int required = leader.state().required() > 0
                ? leader.state().required()
                : Math.max(majority, RequiredCopies.of(topic.minInsyncReplicas(), replicas.size()));
        long confirmed = count(replica -> replica.state() == WORKING && isReached(replica));
        if (confirmed < required) {
            boolean dependsOnSilent = count(replica -> replica.state() == SILENT) > 0
                    && (confirmed + count(replica -> replica.state() == SILENT && isReached(replica)) >= required
                            || !hasMajority(majority));
            return dependsOnSilent ? Cause.NO_ANSWER : withoutCommits(majority, required);
        }
        if (leader.state().isStalled()) {
            return Cause.STALLED;
        }
        if (leader.refusesProducers()) {
            return Cause.UPLOAD_BACKLOG;
        }
        // A full disk has a finding of its own.
        return leader.state().writeFailure().isPresent() && !hasFullDisk ? Cause.WRITES_FAIL : Cause.NONE;
    }

    /**
     * Explains why nothing can be committed. Causes that can be removed without a loss come first: a replica on a node that is
     * down or on a full disk may have records that the others lack.
     */
    private Cause withoutCommits(int majority, int required) {
        if (lacksSecondCopy() && leader != null) {
            return Cause.MIN_INSYNC_REPLICAS;
        }
        if (hasMajority(majority) && !lacksSecondCopy()) {
            return required > majority ? Cause.MIN_INSYNC_REPLICAS : Cause.NO_LEADER;
        }
        if (count(replica -> replica.state() == DOWN) > 0) {
            return Cause.NODES_DOWN;
        }
        if (count(ReplicaHealth::outOfSpace) > 0) {
            return Cause.DISK_FULL;
        }
        return count(replica -> replica.state() == STOPPED) > 0 ? Cause.REPLICAS_STOPPED : Cause.REPLICAS_LOST;
    }

    /**
     * Whether enough voters are left to go on by themselves. During a change of members that takes a majority of the current
     * and of the next ones. Otherwise one of two members is enough: the metadata lets it go on alone.
     */
    private boolean hasMajority(int majority) {
        long left = countLeft(partition.voters());
        return partition
                .next()
                .map(next -> left >= majority && 2 * countLeft(next.voters()) > next.members())
                .orElse(left >= majority || partition.members() == 2 && left == 1);
    }

    /** Whether a pair needs both members and has no learner to take in, so that it waits for the one that is down. */
    private boolean lacksSecondCopy() {
        return partition.members() == 2
                && topic.minInsyncReplicas() > 1
                && countLeft(partition.voters()) == 1
                && countLeft(Set.copyOf(partition.replicas())) == 1
                && count(replica -> replica.voter() && replica.state() == DOWN) == 1;
    }

    private long countLeft(Set<Integer> voters) {
        return count(replica ->
                voters.contains(replica.node()) && (replica.state() == WORKING || replica.state() == NOT_OPEN));
    }

    private long count(Predicate<ReplicaHealth> condition) {
        return replicas.stream().filter(condition).count();
    }
}
