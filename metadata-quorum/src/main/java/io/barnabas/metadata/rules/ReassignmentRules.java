package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.metadata.rules.image.ReplicaName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * Applies the commands that change a partition's replicas (KIP-455). The image names the target replicas; the
 * partition's leader changes its members accordingly. Until then the partition keeps every replica that may be a
 * member, so that no node drops one too early. A cancelled reassignment therefore goes on, back to the original
 * replicas.
 */
final class ReassignmentRules {

    private static final int MOST_SHOWN = 10;

    private ReassignmentRules() {}

    static Outcome reassign(MetadataImage image, MetadataCommand.ReassignPartition command, long index) {
        Optional<PartitionInfo> found = image.partition(command.topicId(), command.partition());
        if (found.isEmpty()) {
            return unknown(command.topicId(), command.partition());
        }
        PartitionInfo partition = found.get();
        List<Integer> target = command.target();
        Optional<Outcome> validationError = validationError(image, partition, target);
        if (validationError.isPresent()) {
            return validationError.get();
        }
        List<Integer> original = original(partition);
        if (!command.mayChangeReplicationFactor() && target.size() != original.size()) {
            return new Outcome.Refused(
                    Refusal.INVALID_REPLICATION_FACTOR,
                    "the partition has " + original.size() + " replicas, not " + target.size());
        }
        return movedByHand(image, command.topicId(), heading(partition, original, target, index), original);
    }

    static Outcome cancel(MetadataImage image, MetadataCommand.CancelReassignment command, long index) {
        Optional<PartitionInfo> found = image.partition(command.topicId(), command.partition());
        if (found.isEmpty()) {
            return unknown(command.topicId(), command.partition());
        }
        PartitionInfo partition = found.get();
        if (partition.reassignment().isEmpty()) {
            return new Outcome.Refused(
                    Refusal.NO_REASSIGNMENT_IN_PROGRESS, "the partition has no reassignment in progress");
        }
        List<Integer> original = original(partition);
        if (image.has(FeatureLevels.Feature.BALANCING)) {
            original = registered(image, original);
        }
        if (original.isEmpty()) {
            return new Outcome.Refused(
                    Refusal.INVALID_REPLICA_ASSIGNMENT, "the nodes that hosted the partition have left the cluster");
        }
        List<Integer> target = original;
        if (image.has(FeatureLevels.Feature.PARTIAL_MOVES)
                && BalanceRules.isMoving(image, PartitionIds.of(command.topicId(), command.partition()))) {
            Set<Integer> inSync =
                    partition.members().voters().stream().filter(image::isLive).collect(Collectors.toSet());
            target = new Redundancy(image, partition, inSync).safeTarget(original, Set.of());
        }
        return movedByHand(image, command.topicId(), heading(partition, target, target, index), partition.wanted());
    }

    /** Leaves out nodes that were unregistered, as a lost one may be while its replica is rebuilt elsewhere. */
    static List<Integer> registered(MetadataImage image, List<Integer> nodes) {
        return nodes.stream().filter(image.nodes()::containsKey).toList();
    }

    private static Outcome movedByHand(MetadataImage image, UUID topicId, PartitionInfo partition, List<Integer> from) {
        MetadataImage moved = image.withPartition(topicId, partition);
        return new Outcome.Changed(
                BalanceRules.noteManual(moved, topicId, partition.partition(), from), new CommandReply.Done());
    }

    static Outcome recover(MetadataImage image, MetadataCommand.RecoverPartition command, long index) {
        Optional<PartitionInfo> found = image.partition(command.topicId(), command.partition());
        if (found.isEmpty()) {
            return unknown(command.topicId(), command.partition());
        }
        PartitionInfo partition = found.get();
        IntPredicate isWell = node -> image.isLive(node) && !hasFailed(image, command, node);
        PartitionMembers members = partition.members();
        boolean hasFailed = hasFailed(image, command, command.node());
        if (!partition.replicas().contains(command.node())
                || !image.isLive(command.node())
                || hasFailed
                        && (!command.canHaveFailed()
                                || members.voters().stream().anyMatch(isWell::test))) {
            return new Outcome.Refused(
                    Refusal.ELIGIBLE_LEADERS_NOT_AVAILABLE,
                    "node " + command.node() + " is not live or has no healthy replica; the replicas are "
                            + partition.replicas());
        }
        if (hasMajority(isWell, members, members.current()) && hasMajority(isWell, members, members.next())) {
            return new Outcome.Refused(
                    Refusal.ELECTION_NOT_NEEDED,
                    "a majority of the replicas " + partition.replicas()
                            + " are live, or were until recently; the partition will come back online automatically");
        }
        return changed(image, command.topicId(), partition.recoveredOn(command.node(), hasFailed, index));
    }

    private static boolean hasFailed(MetadataImage image, MetadataCommand.RecoverPartition command, int node) {
        Long saidIn = command.failed().get(node);
        return saidIn != null
                && image.node(node).filter(known -> known.epoch() == saidIn).isPresent();
    }

    private static boolean hasMajority(IntPredicate isWell, PartitionMembers members, List<ReplicaName> of) {
        long live = of.stream()
                .filter(name ->
                        isWell.test(name.node()) && members.nameOn(name.node()).equals(Optional.of(name)))
                .count();
        return of.isEmpty() || live > of.size() / 2;
    }

    /** Returns the partition on its way to the target replicas. */
    static PartitionInfo heading(PartitionInfo partition, List<Integer> original, List<Integer> target, long index) {
        return heading(partition, original, target, false, index);
    }

    /**
     * @param keepsStale whether original replicas that are no members stay until the move has ended too. If the members are lost
     *     meanwhile, such a replica may be the best that is left
     */
    static PartitionInfo heading(
            PartitionInfo partition, List<Integer> original, List<Integer> target, boolean keepsStale, long index) {
        Set<Integer> wanted = new HashSet<>(target);
        if (partition.reassignment().isEmpty() && wanted.equals(new HashSet<>(original))) {
            // Another order of the same replicas names another preferred leader, and moves nothing.
            return partition.withReplicas(target, Optional.empty());
        }
        PartitionMembers members = partition.members();
        Set<Integer> deciding = PartitionMembers.nodes(members.current());
        deciding.addAll(PartitionMembers.nodes(members.next()));
        List<Integer> replicas = new ArrayList<>(target);
        partition.replicas().stream()
                .filter(id -> !wanted.contains(id) && (keepsStale && original.contains(id) || deciding.contains(id)))
                .forEach(replicas::add);
        return MembershipRules.settled(
                partition
                        .withReplicas(replicas, Optional.of(new PartitionInfo.Reassignment(original, target)))
                        .withMembers(members.with(index, members.current(), members.next(), replicas)),
                index);
    }

    static List<Integer> original(PartitionInfo partition) {
        return partition
                .reassignment()
                .map(PartitionInfo.Reassignment::original)
                .orElse(partition.replicas());
    }

    /** The complaint about a list of replicas, which may be as long as a request. */
    static String emptyOrTwice(List<Integer> replicas) {
        String shown = replicas.size() > MOST_SHOWN
                ? replicas.subList(0, MOST_SHOWN) + " and " + (replicas.size() - MOST_SHOWN) + " more"
                : replicas.toString();
        return "the replica list " + shown + " is empty or contains a node twice";
    }

    private static Optional<Outcome> validationError(
            MetadataImage image, PartitionInfo partition, List<Integer> target) {
        if (target.isEmpty() || new HashSet<>(target).size() != target.size()) {
            return Optional.of(new Outcome.Refused(Refusal.INVALID_REPLICA_ASSIGNMENT, emptyOrTwice(target)));
        }
        return target.stream()
                .filter(id -> !partition.replicas().contains(id))
                .flatMap(id -> DecommissionRules.newReplicaError(image, id).stream())
                .findFirst()
                .map(error -> new Outcome.Refused(Refusal.INVALID_REPLICA_ASSIGNMENT, error));
    }

    private static Outcome unknown(UUID topicId, int partition) {
        return new Outcome.Refused(
                Refusal.UNKNOWN_TOPIC, "topic " + topicId + " does not exist or has no partition " + partition);
    }

    private static Outcome changed(MetadataImage image, UUID topicId, PartitionInfo partition) {
        return new Outcome.Changed(image.withPartition(topicId, partition), new CommandReply.Done());
    }
}
