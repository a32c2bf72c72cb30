package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.MetadataCommand.MembersChange;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.metadata.rules.image.ReplicaName;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Applies the commands that change the members of a partition, whose votes and copies count. A change is refused when
 * the members are no longer those that its proposer has seen; that alone prevents two changes at the same time.
 */
final class MembershipRules {

    private MembershipRules() {}

    /** Applies the changes to partitions, and leaves out those that come too late. */
    static Outcome change(MetadataImage image, MetadataCommand.ChangeMembers command, long index) {
        MetadataImage next = image;
        for (MembersChange change : command.changes()) {
            Optional<PartitionInfo> partition = next.partition(change.topicId(), change.partition());
            Optional<PartitionInfo> changed = partition
                    .filter(known -> known.members().generation() == change.generation())
                    .filter(known -> !awaitsRecovery(image, known, change))
                    .flatMap(known -> changed(known, change, index));
            if (changed.isPresent()) {
                next = next.withPartition(change.topicId(), changed.get());
            }
        }
        return new Outcome.Changed(next, new CommandReply.Done());
    }

    /** A change of members that a recovery of the quorum has kept must stay until the replicas have compared their logs. */
    private static boolean awaitsRecovery(MetadataImage image, PartitionInfo partition, MembersChange change) {
        return change.kind() == MembersChange.Kind.TAKE_BACK
                && partition.leader() == PartitionInfo.NO_LEADER
                && RecoveryState.of(image).isUnfinished();
    }

    private static Optional<PartitionInfo> changed(PartitionInfo partition, MembersChange change, long index) {
        PartitionMembers members = partition.members();
        return switch (change.kind()) {
            case BEGIN -> {
                List<ReplicaName> next = change.nodes().stream()
                        .flatMap(node -> members.nameOn(node).stream())
                        .toList();
                yield members.next().isEmpty() && next.size() == change.nodes().size() && !next.isEmpty()
                        ? Optional.of(with(partition, members.current(), next, index))
                        : Optional.empty();
            }
            case TAKE_BACK ->
                members.next().isEmpty()
                        ? Optional.empty()
                        : Optional.of(with(partition, members.current(), List.of(), index));
            case END ->
                members.next().isEmpty()
                        ? Optional.empty()
                        : Optional.of(with(partition, members.next(), List.of(), index));
            case GO_ALONE -> alone(partition, change, index);
        };
    }

    /** Lets one of two members go on without the other: every record that a client could see is on both. */
    private static Optional<PartitionInfo> alone(PartitionInfo partition, MembersChange change, long index) {
        PartitionMembers members = partition.members();
        List<ReplicaName> staying = members.current().stream()
                .filter(member -> change.nodes().equals(List.of(member.node())))
                .filter(member -> members.nameOn(member.node()).equals(Optional.of(member)))
                .toList();
        return members.next().isEmpty() && members.current().size() == 2 && staying.size() == 1
                ? Optional.of(with(partition, staying, List.of(), index))
                : Optional.empty();
    }

    private static PartitionInfo with(
            PartitionInfo partition, List<ReplicaName> current, List<ReplicaName> next, long index) {
        return settled(
                partition.withMembers(partition.members().with(index, current, next, partition.replicas())), index);
    }

    /** Ends a reassignment when the replicas that join are members and those that leave are not. */
    static PartitionInfo settled(PartitionInfo partition, long index) {
        PartitionMembers members = partition.members();
        boolean done = partition.reassignment().isPresent()
                && members.next().isEmpty()
                && members.voters().containsAll(partition.adding())
                && partition.wanted().containsAll(PartitionMembers.nodes(members.current()));
        if (!done) {
            return partition;
        }
        List<Integer> replicas = partition.wanted();
        PartitionInfo moved = partition.withReplicas(replicas, Optional.empty());
        return members.learners().isEmpty()
                ? moved
                : moved.withMembers(members.with(index, members.current(), List.of(), replicas));
    }

    /** Makes the replica of a node start anew, as a copy of the others. */
    static Outcome renew(MetadataImage image, MetadataCommand.RenewReplica command, long index) {
        Optional<PartitionInfo> found = image.partition(command.topicId(), command.partition())
                .filter(partition -> partition.replicas().contains(command.node()));
        if (found.isEmpty()) {
            return new Outcome.Refused(
                    Refusal.UNKNOWN_TOPIC, "node " + command.node() + " has no replica of that partition");
        }
        PartitionInfo partition = found.get();
        List<Integer> others = partition.members().voters().stream()
                .filter(node -> node != command.node())
                .sorted()
                .toList();
        long answering = others.stream().filter(image::isLive).count();
        boolean decides = partition.members().voters().contains(command.node());
        if (others.isEmpty() || decides && !canContinue(partition.members(), answering)) {
            return new Outcome.Refused(
                    Refusal.ELIGIBLE_LEADERS_NOT_AVAILABLE,
                    others.isEmpty()
                            ? "there is no other replica to copy from; 'barnabas partition recover'"
                                    + " recovers from the remaining records"
                            : "only " + answering + " of the other replicas, on nodes " + others
                                    + ", are live, which is too few to continue without this replica; start their"
                                    + " nodes first");
        }
        return new Outcome.Changed(
                image.withPartition(
                        command.topicId(),
                        partition.withMembers(partition.members().renewed(index, command.node()))),
                new CommandReply.Done());
    }

    /** Renames the replicas that a node with new storage has lost, which are all but those that it kept on other disks. */
    static MetadataImage renewLost(MetadataImage image, MetadataCommand.RegisterNode register, long index) {
        int node = register.nodeId();
        MetadataImage next = KeptTopicRules.renew(
                image, node, (id, name) -> !Objects.equals(register.kept().get(id), name.incarnation()), index);
        for (TopicInfo topic : image.topics().values()) {
            UUID id = topic.id();
            for (PartitionInfo partition : topic.partitions()) {
                PartitionMembers members = partition.members();
                Optional<ReplicaName> kept = Optional.ofNullable(
                                register.kept().get(PartitionIds.of(id, partition.partition())))
                        .map(incarnation -> new ReplicaName(node, incarnation));
                boolean isKept = kept.isPresent() && members.nameOn(node).equals(kept);
                if (partition.replicas().contains(node) && !isKept) {
                    boolean resumes = kept.isPresent() && resumes(image, members, kept.get());
                    next = next.withPartition(
                            id,
                            partition.withMembers(
                                    resumes ? members.withoutLearner(index, node) : members.renewed(index, node)));
                }
            }
        }
        return next;
    }

    /**
     * Whether a member that was taken for lost resumes when its disk returns. It can if the replica that replaced it is still a
     * learner. It does only if the partition needs it, because the disk may also be an outdated copy.
     */
    private static boolean resumes(MetadataImage image, PartitionMembers members, ReplicaName returned) {
        List<ReplicaName> deciding = Stream.concat(members.current().stream(), members.next().stream())
                .filter(name -> name.node() == returned.node())
                .distinct()
                .toList();
        long others = members.voters().stream().filter(image::isLive).count();
        return image.has(FeatureLevels.Feature.RETURNING_DISKS)
                && deciding.equals(List.of(returned))
                && !canContinue(members, others);
    }

    /** Whether so many of the current members are a majority, or one of two, which may continue alone. */
    static boolean canContinue(PartitionMembers members, long live) {
        int size = members.current().size();
        return 2 * live > size || size == 2 && live == 1;
    }
}
