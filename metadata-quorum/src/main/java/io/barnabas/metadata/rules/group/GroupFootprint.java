package io.barnabas.metadata.rules.group;

import io.barnabas.metadata.rules.group.GroupRequest.Protocol;
import io.barnabas.metadata.rules.group.streams.StreamsClient;
import io.barnabas.metadata.rules.group.streams.Topology;
import io.barnabas.metadata.rules.limit.StateLimit;
import io.barnabas.metadata.rules.limit.StateSizes;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Estimates the heap that groups take. Offsets and the progress of share groups are on disk, and take none. */
final class GroupFootprint {

    private static final long GROUP = 800;
    private static final long MEMBER = 1_000;
    private static final long NAME = 80;
    private static final long ASSIGNED_PARTITION = 150;
    private static final long SHARED_PARTITION = 250;

    /** Objects take about this many times the bytes of their encoded form. */
    private static final int DECODED = 4;

    private GroupFootprint() {}

    static Map<StateLimit, Long> of(Collection<Group> groups) {
        long bytes = 0;
        long members = 0;
        long shared = 0;
        for (Group group : groups) {
            bytes += group(group.id()) + (group instanceof StreamsGroup streams ? topology(streams.topology()) : 0);
            members += group.isEmpty() && !group.isKept() ? 0 : members(group);
            shared += group instanceof ShareGroup share
                    ? SHARED_PARTITION * share.progress().size()
                    : 0;
        }
        return Map.of(StateLimit.GROUPS, bytes, StateLimit.MEMBERS, members, StateLimit.SHARED_PARTITIONS, shared);
    }

    private static long members(Group group) {
        return switch (group) {
            case ClassicGroup classic ->
                classic.roster().awaited().stream()
                                .mapToLong(id -> MEMBER + id.length())
                                .sum()
                        + classic.members().stream()
                                .mapToLong(member -> member(member.id(), member.clientId())
                                        + protocols(member.protocols())
                                        + member.assignment().size())
                                .sum();
            case ConsumerGroup consumer ->
                consumer.members().stream()
                        .mapToLong(
                                member -> member(member.id(), member.declared().clientId())
                                        + subscription(member)
                                        + assigned(member.assigned()))
                        .sum();
            case ShareGroup share ->
                share.members().values().stream()
                        .mapToLong(member ->
                                member(member.memberId(), member.clientId()) + names(member.subscribedTopics()))
                        .sum();
            case StreamsGroup streams ->
                streams.members().stream()
                        .mapToLong(member -> streamsMember(member.client()) + assigned(member.target()))
                        .sum();
        };
    }

    /**
     * Returns the size of the entries that a request would add. Existing members add only the growth of a large
     * subscription. Links add nothing, since they must copy all groups.
     */
    static Map<StateLimit, Long> growth(GroupRequest request, Optional<Group> group) {
        return switch (request) {
            case GroupRequest.Join join
            when isNew(group, join.memberId(), join.groupInstanceId()) ->
                adding(
                        request,
                        group,
                        StateLimit.MEMBERS,
                        member(join.memberId(), join.clientId()) + protocols(join.protocols()));
            case GroupRequest.ConsumerHeartbeat beat
            when ConsumerHeartbeats.joins(beat) && isNew(group, beat.memberId(), beat.groupInstanceId()) ->
                adding(
                        request,
                        group,
                        StateLimit.MEMBERS,
                        member(beat.memberId(), beat.clientId())
                                + names(beat.subscribedTopics().orElse(Set.of())));
            case GroupRequest.ShareHeartbeat beat
            when ShareGroup.joins(beat) && isNew(group, beat.memberId(), Optional.empty()) ->
                adding(
                        request,
                        group,
                        StateLimit.MEMBERS,
                        member(beat.memberId(), beat.clientId())
                                + names(beat.subscribedTopics().orElse(Set.of())));
            case GroupRequest.StreamsHeartbeat beat
            when beat.topology().isPresent() && isNew(group, beat.memberId(), beat.groupInstanceId()) ->
                adding(
                        request,
                        group,
                        StateLimit.MEMBERS,
                        streamsMember(beat.client()) + topology(beat.topology().get()));
            case GroupRequest.Join join ->
                resubscribing(group, join.memberId(), join.groupInstanceId(), protocols(join.protocols()));
            case GroupRequest.ConsumerHeartbeat beat
            when beat.subscribedTopics().isPresent() && !ConsumerHeartbeats.leaves(beat) ->
                resubscribing(
                        group,
                        beat.memberId(),
                        beat.groupInstanceId(),
                        names(beat.subscribedTopics().get()));
            case GroupRequest.ShareHeartbeat beat
            when beat.subscribedTopics().isPresent() && beat.memberEpoch() >= 0 ->
                resubscribing(
                        group,
                        beat.memberId(),
                        Optional.empty(),
                        names(beat.subscribedTopics().get()));
            case GroupRequest.CommitOffsets commit
            when group.isEmpty() && commit.generationOrEpoch() < 0 -> Map.of(StateLimit.GROUPS, group(request.group()));
            case GroupRequest.CommitInTransaction commit
            when group.isEmpty() && commit.generationOrEpoch() < 0 -> Map.of(StateLimit.GROUPS, group(request.group()));
            case GroupRequest.TakeShare take
            when take.leaderEpoch() != GroupRequest.NO_LEADER
                    && group.isPresent()
                    && !isShared(group, take.topic(), take.partition()) ->
                Map.of(StateLimit.SHARED_PARTITIONS, SHARED_PARTITION);
            case GroupRequest.MoveShares move ->
                adding(
                        request,
                        group,
                        StateLimit.SHARED_PARTITIONS,
                        SHARED_PARTITION
                                * move.positions().stream()
                                        .filter(to -> to.offset() >= 0 && !isShared(group, to.topic(), to.partition()))
                                        .count());
            default -> Map.of();
        };
    }

    /** Returns a growth, together with that for the group if it is new. */
    private static Map<StateLimit, Long> adding(
            GroupRequest request, Optional<Group> group, StateLimit kind, long bytes) {
        return new EnumMap<>(Map.of(StateLimit.GROUPS, group.isEmpty() ? group(request.group()) : 0, kind, bytes));
    }

    private static Map<StateLimit, Long> resubscribing(
            Optional<Group> group, String memberId, Optional<String> instanceId, long bytes) {
        return subscription(group, memberId, instanceId)
                .map(before -> Map.of(StateLimit.MEMBERS, StateSizes.growth(before, bytes)))
                .orElse(Map.of());
    }

    private static boolean isNew(Optional<Group> group, String memberId, Optional<String> instanceId) {
        return subscription(group, memberId, instanceId).isEmpty();
    }

    /** Returns the size of a member's subscription; empty when the member is unknown. */
    private static Optional<Long> subscription(Optional<Group> group, String memberId, Optional<String> instanceId) {
        return group.flatMap(known -> switch (known) {
            case ClassicGroup classic ->
                classic.roster()
                        .find(memberId)
                        .or(() -> instanceId.flatMap(classic.roster()::findStatic))
                        .map(member -> protocols(member.protocols()));
            case ConsumerGroup consumer ->
                consumer.member(memberId)
                        .or(() -> instanceId.flatMap(consumer::memberByInstance))
                        .map(GroupFootprint::subscription);
            case ShareGroup share ->
                Optional.ofNullable(share.members().get(memberId)).map(member -> names(member.subscribedTopics()));
            case StreamsGroup streams ->
                streams.member(memberId)
                        .or(() -> streams.memberByInstance(instanceId))
                        .map(_ -> 0L);
        });
    }

    private static long subscription(ConsumerMember member) {
        return names(member.declared().subscribedTopics())
                + member.classic().map(side -> protocols(side.protocols())).orElse(0L);
    }

    private static boolean isShared(Optional<Group> group, String topic, int partition) {
        return group.orElse(null) instanceof ShareGroup share
                && share.progress().has(topic, partition);
    }

    private static long group(String id) {
        return GROUP + id.length();
    }

    private static long member(String id, String clientId) {
        return MEMBER + id.length() + clientId.length();
    }

    private static long streamsMember(StreamsClient client) {
        return MEMBER + DECODED * client.size();
    }

    private static long topology(Topology topology) {
        return DECODED * topology.size();
    }

    private static long protocols(List<Protocol> protocols) {
        return protocols.stream()
                .mapToLong(protocol ->
                        NAME + protocol.name().length() + protocol.metadata().size())
                .sum();
    }

    private static long names(Set<String> names) {
        return names.stream().mapToLong(name -> NAME + name.length()).sum();
    }

    private static long assigned(Map<?, Set<Integer>> partitions) {
        return ASSIGNED_PARTITION
                * partitions.values().stream().mapToLong(Set::size).sum();
    }
}
