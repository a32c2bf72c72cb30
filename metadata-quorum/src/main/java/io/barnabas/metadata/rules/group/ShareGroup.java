package io.barnabas.metadata.rules.group;

import io.barnabas.metadata.rules.group.Deadlines.Deadline;
import io.barnabas.metadata.rules.group.Deadlines.Kind;
import io.barnabas.metadata.rules.group.GroupRecord.ShareGroupState;
import io.barnabas.metadata.rules.group.GroupRecord.ShareMemberState;
import io.barnabas.metadata.rules.group.GroupRequest.ShareHeartbeat;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.pcollections.PMap;

/**
 * A group whose members share partitions (KIP-932). No member owns a partition, so none has to be given up first: the
 * assignment follows from members and topics alone ({@link ShareSpread}) and is never written to a record.
 */
final class ShareGroup implements Group {

    private static final int JOINING = 0;
    private static final int LEAVING = -1;
    private static final String PROTOCOL_TYPE = "share";

    private final Groups groups;
    private final String id;
    private final TreeMap<String, ShareMemberState> members = new TreeMap<>();
    /** The epoch and the assignment that this coordinator has last told each member. */
    private final Map<String, Told> told = new HashMap<>();

    private record Told(int epoch, Map<UUID, Set<Integer>> assignment) {}

    private final ShareHolders progress;
    private ShareGroupState state;
    private @Nullable PMap<String, TopicInfo> seenTopics;
    private Map<String, Map<UUID, Set<Integer>>> assignment = Map.of();

    ShareGroup(Groups groups, String id) {
        this.groups = groups;
        this.id = id;
        this.state = new ShareGroupState(id, INITIAL_EPOCH, 0, Map.of());
        this.progress = new ShareHolders(groups, this);
    }

    /** Writes the group's first record. */
    void begin(Turn turn) {
        turn.write(state);
    }

    void apply(GroupRecord.OfShareGroup record) {
        switch (record) {
            case ShareGroupState changed -> state = changed;
            case ShareMemberState member -> members.put(member.memberId(), member);
            case GroupRecord.ShareMemberRemoved removed -> {
                members.remove(removed.memberId());
                told.remove(removed.memberId());
            }
            case GroupRecord.ShareHolder holder -> progress.apply(holder);
            case GroupRecord.ShareHolderRemoved removed -> progress.apply(removed);
        }
    }

    void write(GroupRecord.OfShareGroup record, Turn turn) {
        turn.write(record);
        apply(record);
    }

    /** The group's progress in its partitions. */
    Map<String, ShareMemberState> members() {
        return members;
    }

    ShareHolders progress() {
        return progress;
    }

    ShareGroupState state() {
        return state;
    }

    static boolean joins(ShareHeartbeat request) {
        return request.memberEpoch() == JOINING;
    }

    @SuppressWarnings("ReferenceEquality") // The same instance is meant.
    void heartbeat(ShareHeartbeat request, long ticket, Turn turn) {
        Optional<Refused> refusal = refusal(request);
        if (refusal.isPresent()) {
            turn.fail(ticket, refusal.get().error(), refusal.get().message());
            return;
        }
        if (request.memberEpoch() == LEAVING) {
            remove(request.memberId(), turn);
            turn.answer(ticket, new GroupResponse.ShareHeartbeatDone(request.memberId(), LEAVING, 0, Optional.empty()));
            return;
        }
        ShareMemberState before = members.get(request.memberId());
        ShareMemberState after = new ShareMemberState(
                id,
                request.memberId(),
                before == null ? state.groupEpoch() + 1 : before.joinedEpoch(),
                request.rack().or(() -> before == null ? Optional.empty() : before.rack()),
                request.clientId(),
                request.clientHost(),
                request.subscribedTopics().orElseGet(() -> before == null ? Set.of() : before.subscribedTopics()));
        if (!after.equals(before)) {
            write(after, turn);
        }
        boolean resubscribed = before == null || !after.subscribedTopics().equals(before.subscribedTopics());
        if (resubscribed || turn.image().topics() != seenTopics) {
            assign(resubscribed, turn);
        }
        groups.deadlines().set(id, Kind.SESSION, request.memberId(), turn.nowMs() + sessionTimeoutMs(turn.image()));
        Told current = new Told(state.groupEpoch(), assignedTo(request.memberId()));
        // The assignment also changes within an epoch: with the preferred leaders, and with the coordinator's release.
        boolean tell = !current.equals(told.put(request.memberId(), current))
                || request.memberEpoch() != state.groupEpoch()
                || request.subscribedTopics().isPresent();
        turn.answer(
                ticket,
                new GroupResponse.ShareHeartbeatDone(
                        request.memberId(),
                        state.groupEpoch(),
                        heartbeatIntervalMs(turn.image()),
                        tell ? Optional.of(current.assignment()) : Optional.empty()));
    }

    private Optional<Refused> refusal(ShareHeartbeat request) {
        ShareMemberState member = members.get(request.memberId());
        if (joins(request)) {
            int maxSize = groups.settings().share().maxSize();
            return member == null && members.size() >= maxSize
                    ? refused(
                            GroupError.GROUP_MAX_SIZE_REACHED,
                            "Group " + id + " is full: it may have at most " + maxSize
                                    + " members (group.share.max.size).")
                    : Optional.empty();
        } else if (member == null) {
            return refused(
                    GroupError.UNKNOWN_MEMBER_ID,
                    "'" + request.memberId() + "' is not a member of share group " + id + ".");
        } else if (request.memberEpoch() < LEAVING) {
            return refused(GroupError.INVALID_REQUEST, request.memberEpoch() + " is not a valid member epoch.");
        }
        // An answer may have been lost, and a member that owns no partitions does no harm with an older assignment.
        boolean known = request.memberEpoch() == LEAVING
                || request.memberEpoch() >= member.joinedEpoch() && request.memberEpoch() <= state.groupEpoch();
        return known
                ? Optional.empty()
                : refused(
                        GroupError.FENCED_MEMBER_EPOCH,
                        "Group " + id + " is at epoch " + state.groupEpoch() + "; member " + request.memberId()
                                + " was never assigned epoch " + request.memberEpoch() + " and must join again.");
    }

    private static Optional<Refused> refused(GroupError error, String message) {
        return Optional.of(new Refused(error, message));
    }

    private void remove(String memberId, Turn turn) {
        groups.deadlines().cancel(id, Kind.SESSION, memberId);
        write(new GroupRecord.ShareMemberRemoved(id, memberId), turn);
        assign(true, turn);
    }

    /** Computes the assignment, under a new epoch if a subscription or a subscribed topic has changed. */
    private void assign(boolean resubscribed, Turn turn) {
        seenTopics = turn.image().topics();
        SortedSet<String> subscribed = new TreeSet<>();
        members.values().forEach(member -> subscribed.addAll(member.subscribedTopics()));
        long hash = SubscribedTopics.hash(subscribed, turn.image());
        Map<String, Integer> partitionCounts = new TreeMap<>();
        Map<String, List<Integer>> leaders = new HashMap<>();
        Map<String, UUID> ids = new HashMap<>();
        for (String name : subscribed) {
            turn.image().topic(name).ifPresent(topic -> {
                partitionCounts.put(name, topic.partitions().size());
                leaders.put(
                        name,
                        topic.partitions().stream()
                                .map(partition -> partition.wanted().getFirst())
                                .toList());
                ids.put(name, topic.id());
            });
        }
        if (resubscribed || hash != state.subscriptionHash()) {
            Map<String, Integer> firstPartitions = new TreeMap<>(partitionCounts);
            firstPartitions.putAll(state.firstPartitions());
            write(new ShareGroupState(id, state.groupEpoch() + 1, hash, firstPartitions), turn);
        }
        SortedMap<String, Set<String>> subscriptions = new TreeMap<>();
        members.forEach((memberId, member) -> subscriptions.put(memberId, member.subscribedTopics()));
        assignment = ShareSpread.of(subscriptions, leaders, ids);
    }

    /** Notes the size of a topic in which the group gets a position before any member has subscribed to it. */
    void notePartitionCount(TopicInfo topic, Turn turn) {
        if (!state.firstPartitions().containsKey(topic.name())) {
            Map<String, Integer> counts = new TreeMap<>(state.firstPartitions());
            counts.put(topic.name(), topic.partitions().size());
            write(new ShareGroupState(id, state.groupEpoch(), state.subscriptionHash(), counts), turn);
        }
    }

    private Map<UUID, Set<Integer>> assignedTo(String memberId) {
        return assignment.getOrDefault(memberId, Map.of());
    }

    private int sessionTimeoutMs(MetadataImage image) {
        return GroupOverrides.number(
                image,
                id,
                GroupOverrides.SHARE_SESSION_TIMEOUT_MS,
                groups.settings().share().sessionTimeoutMs());
    }

    private int heartbeatIntervalMs(MetadataImage image) {
        return GroupOverrides.number(
                image,
                id,
                GroupOverrides.SHARE_HEARTBEAT_INTERVAL_MS,
                groups.settings().share().heartbeatIntervalMs());
    }

    GroupResponse.ShareDescription description() {
        return new GroupResponse.ShareDescription(
                id,
                stateName(),
                state.groupEpoch(),
                members.values().stream()
                        .map(member -> new GroupResponse.ShareMember(
                                member,
                                told.get(member.memberId()) instanceof Told last ? last.epoch() : member.joinedEpoch(),
                                assignedTo(member.memberId())))
                        .toList());
    }

    private String stateName() {
        return members.isEmpty() ? "Empty" : "Stable";
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public GroupSummary summary() {
        return new GroupSummary(id, PROTOCOL_TYPE, stateName(), GroupSummary.Type.SHARE);
    }

    @Override
    public boolean isEmpty() {
        return members.isEmpty();
    }

    /** Progress never expires: the records that the group has not delivered yet would be lost to its members. */
    @Override
    public boolean isKept() {
        return progress.size() > 0 || !state.firstPartitions().isEmpty();
    }

    /** Removes what is left of deleted topics, also of those that were deleted while the group had no coordinator. */
    void forgetDeletedTopics(Turn turn) {
        progress.forgetDeleted(turn);
        Map<String, Integer> existing = new TreeMap<>(state.firstPartitions());
        if (existing.keySet().removeIf(topic -> turn.image().topic(topic).isEmpty())) {
            write(new ShareGroupState(id, state.groupEpoch(), state.subscriptionHash(), existing), turn);
        }
    }

    @Override
    public void loaded(Turn turn) {
        long nowMs = turn.nowMs();
        int timeoutMs = sessionTimeoutMs(turn.image());
        members.keySet().forEach(member -> groups.deadlines().set(id, Kind.SESSION, member, nowMs + timeoutMs));
    }

    @Override
    public void passed(Deadline deadline, Turn turn) {
        if (members.containsKey(deadline.member())) {
            remove(deadline.member(), turn);
        }
    }

    @Override
    public Optional<Refused> commit(GroupRequest.CommitOffsets request, Turn turn) {
        return refused(
                GroupError.GROUP_ID_NOT_FOUND,
                "Group " + id + " is a share group, which acknowledges records instead.");
    }

    @Override
    public Optional<Refused> read(Optional<String> memberId, int memberEpoch) {
        return Optional.empty();
    }

    @Override
    public Optional<Refused> deleteOffsets() {
        return refused(GroupError.GROUP_ID_NOT_FOUND, "Group " + id + " is a share group, which commits no offsets.");
    }

    @Override
    public Predicate<String> subscriptions() {
        Set<String> topics = new HashSet<>();
        members.values().forEach(member -> topics.addAll(member.subscribedTopics()));
        return topics::contains;
    }

    @Override
    public OptionalLong unusedSinceMs(GroupRecord.CommittedOffset offset) {
        return OptionalLong.empty();
    }

    @Override
    public void close() {
        List.copyOf(members.keySet()).forEach(member -> groups.deadlines().cancel(id, Kind.SESSION, member));
    }
}
