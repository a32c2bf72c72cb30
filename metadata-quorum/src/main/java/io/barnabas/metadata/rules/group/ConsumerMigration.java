package io.barnabas.metadata.rules.group;

import com.google.protobuf.ByteString;
import io.barnabas.metadata.rules.group.ConsumerProtocolFormat.Assignment;
import io.barnabas.metadata.rules.group.ConsumerProtocolFormat.Subscription;
import io.barnabas.metadata.rules.group.GroupRecord.ClassicGroupState;
import io.barnabas.metadata.rules.group.GroupRecord.ClassicMemberState;
import io.barnabas.metadata.rules.group.GroupRecord.ClassicSide;
import io.barnabas.metadata.rules.group.GroupRecord.ConsumerMemberState;
import io.barnabas.metadata.rules.group.GroupRequest.Protocol;
import io.barnabas.metadata.rules.group.MemberAssignment.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Converts a group with its members between the classic and the consumer protocol (KIP-848, "Online migration"): from
 * classic to consumer when the first member joins by the new protocol, and back when the last such member is gone.
 */
final class ConsumerMigration {

    private ConsumerMigration() {}

    /** Returns why a classic group with members cannot become a consumer group; empty when it can. */
    static Optional<Group.Refused> upgradeRefusal(ClassicGroup group, GroupSettings settings) {
        ClassicGroupState state = group.state();
        if (!settings.consumer().migration().mayUpgrade()) {
            return refused(group, "group.consumer.migration.policy does not allow it");
        } else if (!state.protocolType().equals(ConsumerProtocolFormat.PROTOCOL_TYPE)) {
            return refused(group, "its protocol type is '" + state.protocolType() + "', not 'consumer'");
        } else if (state.members().size() >= settings.consumer().maxSize()) {
            return refused(group, "it would have more members than group.consumer.max.size allows");
        }
        for (ClassicMemberState member : state.members()) {
            Optional<Assignment> assignment = ConsumerProtocolFormat.readAssignment(member.assignment());
            if (subscription(state, member).isEmpty() || assignment.isEmpty()) {
                return refused(
                        group,
                        "the metadata of member " + member.memberId() + " is not in the consumer protocol format");
            } else if (assignment.get().hasUserData()) {
                return refused(group, "its assignor sends user data to members, which would be lost");
            }
        }
        return Optional.empty();
    }

    private static Optional<Group.Refused> refused(Group group, String reason) {
        return Optional.of(new Group.Refused(
                GroupError.GROUP_ID_NOT_FOUND,
                "Group " + group.id() + " is a classic group and cannot become a consumer group: " + reason + "."));
    }

    private static Optional<Subscription> subscription(ClassicGroupState state, ClassicMemberState member) {
        List<Protocol> protocols = member.protocols();
        return protocols.stream()
                .filter(protocol -> state.protocol().equals(Optional.of(protocol.name())))
                .findFirst()
                .or(() -> protocols.stream().findFirst())
                .flatMap(protocol -> ConsumerProtocolFormat.readSubscription(protocol.metadata()));
    }

    /**
     * Makes a classic group a consumer group. Its members have the partitions of their last generation, and these are
     * their target until the member whose coming made the change has joined.
     */
    static ConsumerGroup upgrade(ClassicGroup classic, Groups groups, Turn turn) {
        ClassicGroupState state = classic.state();
        classic.disband(
                GroupError.REBALANCE_IN_PROGRESS, "The group is migrating to the consumer protocol; join again.", turn);
        turn.write(new GroupRecord.MembershipRemoved(classic.id()));
        ConsumerGroup group = new ConsumerGroup(groups, classic.id());
        groups.put(group);
        group.write(
                new GroupRecord.ConsumerGroupState(classic.id(), state.generation(), state.generation(), 0, -1), turn);
        for (ClassicMemberState member : state.members()) {
            admit(group, state, member, turn);
        }
        return group;
    }

    private static void admit(ConsumerGroup group, ClassicGroupState state, ClassicMemberState member, Turn turn) {
        Subscription subscription = subscription(state, member).orElseThrow();
        Map<UUID, Set<Integer>> assigned = ClassicMembersInConsumerGroup.byId(
                ConsumerProtocolFormat.readAssignment(member.assignment())
                        .orElseThrow()
                        .partitions(),
                turn.image());
        ConsumerMemberState declared = new ConsumerMemberState(
                group.id(),
                member.memberId(),
                member.groupInstanceId(),
                subscription.rack(),
                member.clientId(),
                member.clientHost(),
                member.rebalanceTimeoutMs(),
                subscription.topics(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(new ClassicSide(member.sessionTimeoutMs(), member.protocols())));
        group.write(declared, turn);
        group.write(new GroupRecord.TargetAssignment(group.id(), member.memberId(), assigned), turn);
        ConsumerMember admitted = ConsumerMember.unknown(group.id(), member.memberId())
                .with(declared)
                .with(MemberAssignment.<UUID>none().moved(state.generation(), State.STABLE, assigned, Map.of()));
        group.write(admitted.current(), turn);
        group.heardOf(admitted, turn);
    }

    /** Whether only classic members are left in the group, and it may become a classic group again. */
    static boolean mayDowngrade(ConsumerGroup group, GroupSettings settings) {
        return !group.isEmpty()
                && settings.consumer().migration().mayDowngrade()
                && group.members().size() <= settings.classic().maxSize()
                && group.members().stream().allMatch(member -> member.classic().isPresent());
    }

    /** Makes a consumer group a classic one, whose members then join again to assign the partitions by themselves. */
    static ClassicGroup downgrade(ConsumerGroup group, Groups groups, Turn turn) {
        ClassicGroup classic = downgradeKeepingAssignment(
                group, group.members().iterator().next().id(), groups, turn);
        classic.prepareRebalance(turn);
        return classic;
    }

    /** Makes a consumer group a classic one that is Stable, with the group's epoch as its generation. */
    static ClassicGroup downgradeKeepingAssignment(ConsumerGroup group, String leader, Groups groups, Turn turn) {
        group.close();
        turn.write(new GroupRecord.MembershipRemoved(group.id()));
        List<ClassicMemberState> members = new ArrayList<>();
        for (ConsumerMember member : group.members()) {
            ClassicSide classic = member.classic().orElseThrow();
            ByteString subscription = classic.protocols().getFirst().metadata();
            // All partitions that the member may be using: should the group change again soon, no other member must get
            // them.
            Map<UUID, Set<Integer>> held = PartitionSets.union(member.assigned(), member.revoking());
            members.add(new ClassicMemberState(
                    member.id(),
                    member.declared().groupInstanceId(),
                    member.declared().clientId(),
                    member.declared().clientHost(),
                    classic.sessionTimeoutMs(),
                    member.declared().rebalanceTimeoutMs(),
                    classic.protocols(),
                    ClassicMembersInConsumerGroup.assignment(held, subscription, turn.image())));
        }
        ClassicGroupState state = new ClassicGroupState(
                group.id(),
                ConsumerProtocolFormat.PROTOCOL_TYPE,
                commonProtocol(members),
                Optional.of(leader),
                group.groupEpoch(),
                turn.nowMs(),
                members);
        turn.write(state);
        ClassicGroup classic = ClassicGroup.restore(groups, state);
        groups.put(classic);
        classic.loaded(turn);
        return classic;
    }

    /** Returns the protocol that all members support: there is one, for no other member was let in. */
    private static Optional<String> commonProtocol(List<ClassicMemberState> members) {
        return members.getFirst().protocols().stream()
                .map(Protocol::name)
                .filter(name -> members.stream()
                        .allMatch(member -> member.protocols().stream()
                                .anyMatch(protocol -> protocol.name().equals(name))))
                .findFirst();
    }
}
