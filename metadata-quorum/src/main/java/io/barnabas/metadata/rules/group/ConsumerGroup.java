package io.barnabas.metadata.rules.group;

import io.barnabas.metadata.rules.group.Deadlines.Deadline;
import io.barnabas.metadata.rules.group.Deadlines.Kind;
import io.barnabas.metadata.rules.group.MemberAssignment.State;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A group whose coordinator assigns the partitions (KIP-848). This class is its state, which changes by records alone,
 * both new ones and those of an earlier coordinator: so both coordinators have the same memory. The decisions are in
 * {@link ConsumerHeartbeats}, {@link ClassicMembersInConsumerGroup} and {@link ConsumerTarget}.
 */
final class ConsumerGroup implements Group {

    private final Groups groups;
    private final String id;
    private final TreeMap<String, ConsumerMember> members = new TreeMap<>();
    private final Map<String, String> idsByInstance = new HashMap<>();
    private final Map<String, Map<UUID, Set<Integer>>> targets = new HashMap<>();
    private final TreeMap<String, GroupRecord.ResolvedRegex> expressions = new TreeMap<>();
    private final PartitionOwners owners = new PartitionOwners();
    private final ConsumerTarget target = new ConsumerTarget(this);
    private final ClassicMembersInConsumerGroup guests;
    private final ConsumerDepartures departures;
    private GroupRecord.ConsumerGroupState state;

    ConsumerGroup(Groups groups, String id) {
        this.groups = groups;
        this.id = id;
        this.state = new GroupRecord.ConsumerGroupState(id, INITIAL_EPOCH, INITIAL_EPOCH, 0, -1);
        this.departures = new ConsumerDepartures(groups, this);
        this.guests = new ClassicMembersInConsumerGroup(groups, this, departures);
    }

    /** Applies a record to the group, and writes it so that the change lasts. */
    void write(GroupRecord.Membership record, Turn turn) {
        turn.write(record);
        apply(record);
    }

    /** Applies a record to the group. Records about one member may come in any order. */
    void apply(GroupRecord.Membership record) {
        switch (record) {
            case GroupRecord.ConsumerGroupState changed -> state = changed;
            case GroupRecord.ConsumerMemberState declared -> {
                ConsumerMember before = memberOrUnknown(declared.memberId());
                members.put(declared.memberId(), before.with(declared));
                before.declared().groupInstanceId().ifPresent(instance -> idsByInstance.remove(instance, before.id()));
                declared.groupInstanceId().ifPresent(instance -> idsByInstance.put(instance, declared.memberId()));
            }
            case GroupRecord.TargetAssignment assignment -> targets.put(assignment.memberId(), assignment.partitions());
            case GroupRecord.CurrentAssignment current -> {
                ConsumerMember before = memberOrUnknown(current.memberId());
                ConsumerMember after = before.with(current);
                owners.changed(before, after);
                members.put(after.id(), after);
            }
            case GroupRecord.ConsumerMemberRemoved removed -> remove(removed.memberId());
            case GroupRecord.ResolvedRegex resolved -> expressions.put(resolved.regex(), resolved);
            case GroupRecord.RegexRemoved removed -> expressions.remove(removed.regex());
            case GroupRecord.ClassicGroupState other -> notMine(other);
            case GroupRecord.OfStreamsGroup other -> notMine(other);
            case GroupRecord.OfShareGroup other -> notMine(other);
            case GroupRecord.MembershipRemoved other -> notMine(other);
            case GroupRecord.GroupRemoved other -> notMine(other);
        }
    }

    private static void notMine(GroupRecord record) {
        throw new IllegalArgumentException("a consumer group cannot apply " + record);
    }

    private ConsumerMember memberOrUnknown(String memberId) {
        ConsumerMember known = members.get(memberId);
        return known == null ? ConsumerMember.unknown(id, memberId) : known;
    }

    private void remove(String memberId) {
        ConsumerMember removed = members.remove(memberId);
        targets.remove(memberId);
        if (removed != null) {
            owners.changed(removed, null);
            removed.declared().groupInstanceId().ifPresent(instance -> idsByInstance.remove(instance, memberId));
        }
    }

    GroupSettings.Consumer settings() {
        return groups.settings().consumer();
    }

    /** The node's settings with the group's overrides. */
    GroupSettings.Consumer settings(Turn turn) {
        return GroupOverrides.applied(turn.image(), id, settings());
    }

    Deadlines deadlines() {
        return groups.deadlines();
    }

    GroupRecord.ConsumerGroupState state() {
        return state;
    }

    int groupEpoch() {
        return state.groupEpoch();
    }

    int assignmentEpoch() {
        return state.assignmentEpoch();
    }

    Collection<ConsumerMember> members() {
        return members.values();
    }

    Optional<ConsumerMember> member(String memberId) {
        return Optional.ofNullable(members.get(memberId));
    }

    Optional<ConsumerMember> memberByInstance(String instanceId) {
        return Optional.ofNullable(idsByInstance.get(instanceId)).map(members::get);
    }

    Map<UUID, Set<Integer>> target(String memberId) {
        return targets.getOrDefault(memberId, Map.of());
    }

    Map<String, GroupRecord.ResolvedRegex> expressions() {
        return expressions;
    }

    /** The part that computes the target assignment. */
    ConsumerTarget targets() {
        return target;
    }

    /** The part that removes and replaces members. */
    ConsumerDepartures departures() {
        return departures;
    }

    boolean isFull() {
        return members.size() >= settings().maxSize();
    }

    /** Whether another member may be using the partition. */
    boolean heldByOther(String memberId, UUID topic, int partition) {
        return owners.heldByOther(memberId, topic, partition);
    }

    /** Returns the assignment that {@link #reconcile} would give the member. */
    MemberAssignment<UUID> nextAssignment(ConsumerMember member, MemberReconciliation.Said<UUID> said, Turn turn) {
        MemberReconciliation<UUID> reconciliation = new MemberReconciliation<>(
                assignmentEpoch(),
                target(member.id()),
                target.topicIds(member, turn.image()),
                (topic, partition) -> heldByOther(member.id(), topic, partition),
                said);
        return reconciliation.step(member.assignment());
    }

    /** Takes a member one step towards its target, after {@link ConsumerTarget#renew}. */
    ConsumerMember reconcile(String memberId, MemberReconciliation.Said<UUID> said, Turn turn) {
        ConsumerMember before = member(memberId).orElseThrow();
        ConsumerMember after = before.with(nextAssignment(before, said, turn));
        if (after.equals(before)) {
            return before;
        }
        write(after.current(), turn);
        if (after.classic().isEmpty()) {
            if (after.state() == State.UNREVOKED) {
                deadlines()
                        .set(
                                id,
                                Kind.REVOCATION,
                                memberId,
                                turn.nowMs() + after.declared().rebalanceTimeoutMs());
            } else {
                deadlines().cancel(id, Kind.REVOCATION, memberId);
            }
        }
        return after;
    }

    /** Begins the member's session anew, since it is alive now. */
    void heardOf(ConsumerMember member, Turn turn) {
        int timeoutMs = member.classic()
                .map(GroupRecord.ClassicSide::sessionTimeoutMs)
                .orElse(settings(turn).sessionTimeoutMs());
        deadlines().set(id, Kind.SESSION, member.id(), turn.nowMs() + timeoutMs);
    }

    void cancelDeadlines(String memberId) {
        for (Kind kind : List.of(Kind.SESSION, Kind.REVOCATION, Kind.JOIN, Kind.SYNC)) {
            deadlines().cancel(id, kind, memberId);
        }
    }

    GroupResponse.ConsumerDescription description() {
        List<GroupResponse.ConsumerMember> described = members().stream()
                .map(member -> new GroupResponse.ConsumerMember(
                        member.id(),
                        member.declared().groupInstanceId(),
                        member.declared().rack(),
                        member.epoch(),
                        member.declared().clientId(),
                        member.declared().clientHost(),
                        member.declared().subscribedTopics(),
                        member.declared().subscribedRegex(),
                        PartitionSets.union(member.assigned(), member.revoking()),
                        target(member.id()),
                        member.classic().isPresent()))
                .toList();
        return new GroupResponse.ConsumerDescription(
                id,
                stateName(),
                groupEpoch(),
                assignmentEpoch(),
                target.assignor().name(),
                described);
    }

    private String stateName() {
        if (members.isEmpty()) {
            return "Empty";
        } else if (groupEpoch() > assignmentEpoch()) {
            return "Assigning";
        }
        return isStable() ? "Stable" : "Reconciling";
    }

    /** Whether the target assignment is up to date, and every member has reached it. */
    boolean isStable() {
        return groupEpoch() == assignmentEpoch()
                && members().stream().allMatch(member -> member.assignment().reachedTarget(assignmentEpoch()));
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public GroupSummary summary() {
        return new GroupSummary(id, ConsumerProtocolFormat.PROTOCOL_TYPE, stateName(), GroupSummary.Type.CONSUMER);
    }

    @Override
    public boolean isEmpty() {
        return members.isEmpty();
    }

    @Override
    public boolean isKept() {
        return false;
    }

    @Override
    public void loaded(Turn turn) {
        long nowMs = turn.nowMs();
        for (ConsumerMember member : members()) {
            heardOf(member, turn);
            if (member.state() == State.UNREVOKED) {
                Kind kind = member.classic().isPresent() ? Kind.JOIN : Kind.REVOCATION;
                deadlines().set(id, kind, member.id(), nowMs + member.declared().rebalanceTimeoutMs());
            }
        }
        target.loaded(nowMs);
    }

    @Override
    public void join(GroupRequest.Join request, long ticket, Turn turn) {
        guests.join(request, ticket, turn);
    }

    @Override
    public void sync(GroupRequest.Sync request, long ticket, Turn turn) {
        guests.sync(request, ticket, turn);
    }

    @Override
    public void heartbeat(GroupRequest.Heartbeat request, long ticket, Turn turn) {
        guests.heartbeat(request, ticket, turn);
    }

    @Override
    public void leave(GroupRequest.Leave request, long ticket, Turn turn) {
        guests.leave(request, ticket, turn);
    }

    @Override
    public void passed(Deadline deadline, Turn turn) {
        if (deadline.kind() == Kind.REGEX) {
            target.refresh(turn);
        } else {
            // The member was silent, or did not revoke, join or sync in time: its partitions go to others.
            member(deadline.member()).ifPresent(member -> departures.remove(List.of(member), turn));
        }
    }

    @Override
    public Optional<Refused> commit(GroupRequest.CommitOffsets request, Turn turn) {
        if (request.generationOrEpoch() < 0 && members.isEmpty()) {
            return Optional.empty();
        }
        Optional<Refused> refusal =
                fencing(request.memberId(), Optional.empty()).commit(request, offset -> Stream.of(offset.topicId()));
        if (refusal.isEmpty()) {
            member(request.memberId()).filter(ConsumerMember::isClassic).ifPresent(member -> heardOf(member, turn));
        }
        return refusal;
    }

    @Override
    public Optional<Refused> read(Optional<String> memberId, int memberEpoch) {
        return fencing(memberId.orElse(""), Optional.empty()).read(memberEpoch);
    }

    MemberFencing<UUID> fencing(String memberId, Optional<String> instanceId) {
        return new MemberFencing<>(
                id, memberId, instanceId, member(memberId), instanceId.flatMap(this::memberByInstance));
    }

    @Override
    public Optional<Refused> deleteOffsets() {
        return Optional.empty();
    }

    @Override
    public Predicate<String> subscriptions() {
        Set<String> topics = new HashSet<>();
        members().forEach(member -> topics.addAll(target.topics(member)));
        return topics::contains;
    }

    @Override
    public OptionalLong unusedSinceMs(GroupRecord.CommittedOffset offset) {
        return OptionalLong.of(
                members.isEmpty() ? Math.max(state.emptySinceMs(), offset.committedMs()) : offset.committedMs());
    }

    @Override
    public void close() {
        deadlines().cancel(id, Kind.REGEX, "");
        members.keySet().forEach(this::cancelDeadlines);
    }
}
