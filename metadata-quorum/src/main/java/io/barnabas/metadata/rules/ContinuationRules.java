package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.Continuation.Kind;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.metadata.rules.image.ReplicaName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies {@link Continuation}s. The members in recovered metadata may be outdated, so they elect no leader: the chosen replica
 * becomes the only member, and every other one is a learner until it has caught up.
 */
final class ContinuationRules {

    private ContinuationRules() {}

    static Outcome apply(MetadataImage image, MetadataCommand.ContinuePartitions command, long index) {
        if (!RecoveryState.of(image).isUnfinished()) {
            return new Outcome.Refused(Refusal.INVALID_REQUEST, "no recovery of the metadata quorum is in progress");
        }
        RecoveryState recovery = RecoveryState.of(image);
        MetadataImage next = image.withRecovery(recovery.withUnfinished(Optional.of(recovery.progress()
                .withContinued(
                        partitions(command, kind -> kind != Kind.MAJORITY),
                        partitions(command, kind -> kind == Kind.SALVAGE)))));
        for (Continuation choice : command.partitions()) {
            Optional<PartitionInfo> partition = next.partition(choice.topicId(), choice.partition());
            if (partition.isPresent() && image.node(choice.chosen().node()).isPresent()) {
                next = next.withPartition(choice.topicId(), continued(image, partition.get(), choice, index));
            }
        }
        return new Outcome.Changed(next, new CommandReply.Done());
    }

    private static Map<UUID, Set<Integer>> partitions(
            MetadataCommand.ContinuePartitions command, Predicate<Kind> isWanted) {
        return command.partitions().stream()
                .filter(choice -> isWanted.test(choice.kind()))
                .collect(Collectors.groupingBy(
                        Continuation::topicId, Collectors.mapping(Continuation::partition, Collectors.toSet())));
    }

    private static PartitionInfo continued(
            MetadataImage image, PartitionInfo partition, Continuation choice, long index) {
        if (choice.kind() == Kind.POSTPONED) {
            return withoutMissingVoters(partition, choice.holders(), index);
        }
        boolean needsRepair = partition.needsRepairFromBucket()
                || choice.kind() != Kind.MAJORITY
                        && TieredLogRules.mayBeUploaded(
                                image.topic(choice.topicId()).orElseThrow());
        int node = choice.chosen().node();
        ReplicaName chosen = choice.kind() == Kind.SALVAGE ? new ReplicaName(node, index) : choice.chosen();
        // Both a salvage and a repair rewrite the log, which followers would not notice.
        List<Integer> staying = needsRepair || choice.kind() == Kind.SALVAGE ? List.of() : choice.holders();
        List<Integer> replicas = Stream.concat(partition.replicas().stream().filter(staying::contains), Stream.of(node))
                .distinct()
                .toList();
        List<ReplicaName> learners = replicas.stream()
                .filter(other -> other != node)
                .flatMap(other -> partition.members().nameOn(other).stream())
                .toList();
        List<Integer> givenUp = partition.replicas().stream()
                .filter(other -> !replicas.contains(other))
                .toList();
        // The rest of a minority may be far behind. As added replicas they do not count for min.insync.replicas yet.
        boolean isCopied = choice.kind() == Kind.MINORITY && !learners.isEmpty();
        PartitionInfo continued = new PartitionInfo(
                partition.partition(),
                replicas,
                PartitionInfo.NO_LEADER,
                partition.leaderEpoch(),
                new PartitionMembers(index, PartitionInfo.NO_LEADER, List.of(chosen), List.of(), learners),
                isCopied ? Optional.of(new PartitionInfo.Reassignment(List.of(node), replicas)) : Optional.empty(),
                Optional.of(new PartitionInfo.Recovery(node, partition.leaderEpoch(), givenUp)),
                partition.tiered(),
                partition.truncations());
        return needsRepair ? TieredLogRules.needingRepair(continued) : continued;
    }

    /** Renames the replicas that would be created again, so that they are learners. */
    private static PartitionInfo withoutMissingVoters(PartitionInfo partition, List<Integer> holders, long index) {
        PartitionMembers members = partition.members();
        for (int node : partition.replicas()) {
            members = holders.contains(node) ? members : members.renewed(index, node);
        }
        return partition.withMembers(members);
    }
}
