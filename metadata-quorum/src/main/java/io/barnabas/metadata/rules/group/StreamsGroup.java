package io.barnabas.metadata.rules.group;

import io.barnabas.metadata.rules.group.Deadlines.Deadline;
import io.barnabas.metadata.rules.group.Deadlines.Kind;
import io.barnabas.metadata.rules.group.GroupResponse.EndpointPartitions;
import io.barnabas.metadata.rules.group.streams.StickyTaskAssignor;
import io.barnabas.metadata.rules.group.streams.StreamsClient;
import io.barnabas.metadata.rules.group.streams.StreamsStatus;
import io.barnabas.metadata.rules.group.streams.Task;
import io.barnabas.metadata.rules.group.streams.TaskLayout;
import io.barnabas.metadata.rules.group.streams.TaskRole;
import io.barnabas.metadata.rules.group.streams.Topology;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.pcollections.PMap;

/**
 * A group whose coordinator assigns the tasks of a Kafka Streams application (KIP-1071). As in a {@link ConsumerGroup}, a
 * change raises the group's epoch, a target assignment follows, and each member reconciles with it.
 * {@link StreamsGroups} handles the requests.
 */
final class StreamsGroup implements Group {

    private static final String PROTOCOL_TYPE = "streams";

    private final Groups groups;
    private final String id;
    private final Map<String, StreamsMember> members = new TreeMap<>();
    private Topology topology = Topology.EMPTY;

    // The fields of the StreamsGroupState. Epoch 1 has the empty target that members get until tasks are assigned.
    private int groupEpoch = INITIAL_EPOCH;
    private int assignmentEpoch = INITIAL_EPOCH;
    private long inputsHash;
    private int endpointsEpoch;
    private long lastLeftMs;
    private Optional<String> shutdownBy = Optional.empty();

    // In no record: derived, or reported again by the members.
    private final Map<String, Map<Task, Long>> offsets = new HashMap<>();
    private final Map<String, Map<Task, Long>> endOffsets = new HashMap<>();
    private final AssignmentInterval interval = new AssignmentInterval();
    private Map<String, List<String>> readers = Map.of();
    private TaskLayout layout = TaskLayout.of(Topology.EMPTY, topic -> 0);
    private @Nullable PMap<String, TopicInfo> seenTopics;
    private long topicsHash;

    StreamsGroup(Groups groups, String id) {
        this.groups = groups;
        this.id = id;
    }

    void apply(GroupRecord.OfStreamsGroup record) {
        switch (record) {
            case GroupRecord.StreamsGroupState state -> {
                groupEpoch = state.groupEpoch();
                assignmentEpoch = state.assignmentEpoch();
                inputsHash = state.inputsHash();
                endpointsEpoch = state.endpointsEpoch();
                lastLeftMs = state.lastLeftMs();
                shutdownBy = state.shutdownBy();
            }
            case GroupRecord.StreamsTopology changed -> {
                topology = changed.topology();
                readers = topology.readers();
                seenTopics = null;
            }
            case GroupRecord.StreamsMemberState member -> members.put(member.memberId(), StreamsMember.of(member));
            case GroupRecord.StreamsMemberRemoved removed -> {
                members.remove(removed.memberId());
                offsets.remove(removed.memberId());
                endOffsets.remove(removed.memberId());
            }
        }
    }

    private void write(GroupRecord.OfStreamsGroup record, Turn turn) {
        turn.write(record);
        apply(record);
    }

    private void writeState(Turn turn) {
        turn.write(new GroupRecord.StreamsGroupState(
                id, groupEpoch, assignmentEpoch, inputsHash, endpointsEpoch, lastLeftMs, shutdownBy));
    }

    Collection<StreamsMember> members() {
        return members.values();
    }

    Optional<StreamsMember> member(String memberId) {
        return Optional.ofNullable(members.get(memberId));
    }

    Optional<StreamsMember> memberByInstance(Optional<String> instanceId) {
        return instanceId.flatMap(named -> members().stream()
                .filter(member -> member.client().instanceId().equals(instanceId))
                .findFirst());
    }

    MemberFencing<TaskRole> fencing(String memberId, Optional<String> instanceId) {
        return new MemberFencing<>(id, memberId, instanceId, member(memberId), memberByInstance(instanceId));
    }

    Topology topology() {
        return topology;
    }

    TaskLayout layout() {
        return layout;
    }

    int endpointsEpoch() {
        return endpointsEpoch;
    }

    /** The node's settings with the group's overrides. */
    GroupSettings.Streams settings(Turn turn) {
        return GroupOverrides.applied(turn.image(), id, groups.settings().streams());
    }

    /** Prepares for a member that joins with this topology, which may be a new one only if no other member runs. */
    void beforeJoin(Topology wanted, Turn turn) {
        if (!wanted.equals(topology)) {
            List.copyOf(members()).forEach(member -> remove(member, turn));
            write(new GroupRecord.StreamsTopology(id, wanted), turn);
        }
        if (shutdownBy.isPresent() && members().stream().allMatch(StreamsMember::isAway)) {
            shutdownBy = Optional.empty();
            writeState(turn);
        }
        int delayMs = settings(turn).initialRebalanceDelayMs();
        if (isEmpty() && delayMs > 0) {
            groups.deadlines().set(id, Kind.JOIN, "", turn.nowMs() + delayMs);
        }
    }

    /** Tells all members to stop, until none runs any more. */
    void shutDown(String memberId, Turn turn) {
        if (shutdownBy.isEmpty()) {
            shutdownBy = Optional.of(memberId);
            writeState(turn);
        }
    }

    /** Adds or changes a member. */
    void put(StreamsMember member, Turn turn) {
        StreamsMember before = members.get(member.id());
        if (member.equals(before)) {
            return;
        }
        Optional<StreamsClient.Endpoint> endpoint = member.client().endpoint();
        boolean endpointChanged = before == null
                ? endpoint.isPresent()
                : !endpoint.equals(before.client().endpoint())
                        || (endpoint.isPresent()
                                && !before.assignment()
                                        .assigned()
                                        .equals(member.assignment().assigned()));
        if (endpointChanged) {
            endpointsEpoch++;
            writeState(turn);
        }
        write(member.record(id), turn);
        awaitRevocation(member, turn);
    }

    private void awaitRevocation(StreamsMember member, Turn turn) {
        if (member.assignment().revoking().isEmpty()) {
            groups.deadlines().cancel(id, Kind.REVOCATION, member.id());
        } else if (!groups.deadlines().isSet(id, Kind.REVOCATION, member.id())) {
            int timeoutMs = member.client().rebalanceTimeoutMs().orElseThrow();
            groups.deadlines().set(id, Kind.REVOCATION, member.id(), turn.nowMs() + timeoutMs);
        }
    }

    /** Removes a member, whose tasks go to the others. */
    void remove(StreamsMember member, Turn turn) {
        groupEpoch++;
        if (members.size() == 1) {
            assignmentEpoch = groupEpoch;
        }
        drop(member, turn);
    }

    /** Removes a member without a new assignment: its successor takes the tasks over. */
    void drop(StreamsMember member, Turn turn) {
        if (member.client().endpoint().isPresent()) {
            endpointsEpoch++;
        }
        lastLeftMs = turn.nowMs();
        writeState(turn);
        write(new GroupRecord.StreamsMemberRemoved(id, member.id()), turn);
        groups.deadlines().cancel(id, Kind.SESSION, member.id());
        groups.deadlines().cancel(id, Kind.REVOCATION, member.id());
    }

    /** Keeps the changelog offsets that a member reports for tasks of the topology. */
    void reported(String memberId, GroupRequest.TaskReport report) {
        report.offsets().ifPresent(reported -> offsets.put(memberId, ofTopology(reported)));
        report.endOffsets().ifPresent(reported -> endOffsets.put(memberId, ofTopology(reported)));
    }

    private Map<Task, Long> ofTopology(Map<Task, Long> reported) {
        return reported.entrySet().stream()
                .filter(task ->
                        topology.subtopologies().containsKey(task.getKey().subtopology()))
                .limit(TaskLayout.MAX_TASKS)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Raises the group's epoch if members, topics or settings have changed in a way that concerns the assignment. */
    void watch(boolean membersChanged, Turn turn) {
        layOut(turn.image());
        GroupSettings.Standbys standbys = settings(turn).standbys();
        long hash = topicsHash
                + ((long) standbys.replicas() << 32)
                + standbys.tags().hashCode();
        if (membersChanged || hash != inputsHash) {
            // A topic that has grown may add partitions to tasks that stay where they are.
            if (hash != inputsHash && endpointsEpoch > 0) {
                endpointsEpoch++;
            }
            groupEpoch++;
            inputsHash = hash;
            writeState(turn);
        }
    }

    @SuppressWarnings("ReferenceEquality") // The same instance is meant.
    private void layOut(MetadataImage image) {
        if (image.topics() != seenTopics) {
            long hash = SubscribedTopics.hash(topology.topics(), image);
            if (seenTopics == null || hash != topicsHash) {
                layout = TaskLayout.of(topology, topic -> partitions(image, topic));
            }
            seenTopics = image.topics();
            topicsHash = hash;
        }
    }

    private static int partitions(MetadataImage image, String topic) {
        return image.topic(topic).map(info -> info.partitions().size()).orElse(0);
    }

    /** Computes the target assignment if the group's epoch has grown and nothing delays it; after {@link #watch}. */
    void renewTarget(Turn turn) {
        GroupSettings.Streams settings = settings(turn);
        if (groupEpoch == assignmentEpoch || isGathering() || !interval.isOver(settings.assignmentIntervalMs(), turn)) {
            return;
        }
        interval.begin(turn);
        Map<String, StickyTaskAssignor.Candidate> candidates = new HashMap<>();
        for (StreamsMember member : members()) {
            Map<String, String> tags = new HashMap<>();
            settings.standbys()
                    .tags()
                    .forEach(tag -> tags.put(tag, member.tags().getOrDefault(tag, "")));
            candidates.put(
                    member.id(),
                    new StickyTaskAssignor.Candidate(
                            member.process(), tags, member.target(), offsets.getOrDefault(member.id(), Map.of())));
        }
        Predicate<String> hasState = part -> !subtopology(part).changelogs().isEmpty();
        StickyTaskAssignor.assign(
                        candidates,
                        layout.tasks(),
                        hasState,
                        settings.standbys().replicas())
                .forEach((memberId, target) -> {
                    StreamsMember member = member(memberId).orElseThrow();
                    put(new StreamsMember(memberId, member.client(), member.assignment(), target), turn);
                });
        assignmentEpoch = groupEpoch;
        writeState(turn);
    }

    private Topology.Subtopology subtopology(String part) {
        return Objects.requireNonNull(topology.subtopologies().get(part));
    }

    /** Whether the initial rebalance delay lasts. */
    private boolean isGathering() {
        return groups.deadlines().isSet(id, Kind.JOIN, "");
    }

    /** Takes the sender of a heartbeat one step towards its target, and begins its session anew. */
    StreamsMember reconcile(GroupRequest.StreamsHeartbeat request, Turn turn) {
        StreamsMember before = member(request.memberId()).orElseThrow();
        StreamsMember after =
                before.reconciled(assignmentEpoch, members(), request.tasks().owned(), request.memberEpoch() == 0);
        if (!after.assignment().revoking().equals(before.assignment().revoking())) {
            groups.deadlines().cancel(id, Kind.REVOCATION, after.id());
        }
        put(after, turn);
        heardOf(after, turn);
        return after;
    }

    private void heardOf(StreamsMember member, Turn turn) {
        groups.deadlines()
                .set(
                        id,
                        Kind.SESSION,
                        member.id(),
                        turn.nowMs() + settings(turn).sessionTimeoutMs());
    }

    List<StreamsStatus> statuses(StreamsMember member, Turn turn) {
        List<StreamsStatus> statuses = new ArrayList<>();
        layout.obstacle().ifPresent(statuses::add);
        if (groupEpoch != assignmentEpoch) {
            String setting = isGathering() ? "streams.initial.rebalance.delay.ms" : "streams.assignment.interval.ms";
            statuses.add(new StreamsStatus(
                    StreamsStatus.Code.ASSIGNMENT_DELAYED, "The assignment is waiting for " + setting + "."));
        }
        shutdownBy.ifPresent(by -> statuses.add(new StreamsStatus(
                StreamsStatus.Code.SHUTDOWN_APPLICATION,
                "Member " + by + " has asked the whole application to shut down.")));
        settings(turn).standbys().tags().stream()
                .filter(tag -> !member.tags().containsKey(tag))
                .findFirst()
                .ifPresent(tag -> statuses.add(new StreamsStatus(
                        StreamsStatus.Code.MISSING_CLIENT_TAGS,
                        String.format(
                                Locale.ROOT,
                                "The group spreads standby tasks by client.tag.%.200s, which is not set.",
                                tag))));
        return statuses;
    }

    /** Returns the partitions behind each endpoint for interactive queries. */
    List<EndpointPartitions> endpoints(MetadataImage image) {
        Map<StreamsClient.Endpoint, EndpointPartitions> all = new LinkedHashMap<>();
        for (StreamsMember member : members()) {
            member.client()
                    .endpoint()
                    .map(endpoint -> all.computeIfAbsent(
                            endpoint, any -> new EndpointPartitions(endpoint, new TreeMap<>(), new TreeMap<>())))
                    .ifPresent(behind -> addPartitions(member, behind, image));
        }
        return List.copyOf(all.values());
    }

    private void addPartitions(StreamsMember member, EndpointPartitions behind, MetadataImage image) {
        member.assignment().assigned().forEach((role, tasks) -> {
            Map<String, Set<Integer>> topics = role.active() ? behind.active() : behind.standby();
            for (String topic : subtopology(role.subtopology()).inputs().toList()) {
                int count = partitions(image, topic);
                for (int partition : tasks) {
                    if (partition < count) {
                        topics.computeIfAbsent(topic, any -> new TreeSet<>()).add(partition);
                    }
                }
            }
        });
    }

    GroupResponse.StreamsDescription description() {
        return new GroupResponse.StreamsDescription(
                id,
                stateName(),
                groupEpoch,
                assignmentEpoch,
                topology,
                members().stream()
                        .map(member -> new GroupResponse.StreamsMember(
                                member.record(id),
                                offsets.getOrDefault(member.id(), Map.of()),
                                endOffsets.getOrDefault(member.id(), Map.of())))
                        .toList());
    }

    private String stateName() {
        if (isEmpty()) {
            return "Empty";
        } else if (layout.obstacle().isPresent()) {
            return "NotReady";
        } else if (groupEpoch > assignmentEpoch) {
            return "Assigning";
        }
        boolean settled =
                members().stream().allMatch(member -> member.assignment().reachedTarget(assignmentEpoch));
        return settled ? "Stable" : "Reconciling";
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public GroupSummary summary() {
        return new GroupSummary(id, PROTOCOL_TYPE, stateName(), GroupSummary.Type.STREAMS);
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
        layOut(turn.image());
        for (StreamsMember member : members()) {
            heardOf(member, turn);
            awaitRevocation(member, turn);
        }
    }

    @Override
    public void passed(Deadline deadline, Turn turn) {
        if (deadline.kind() == Kind.JOIN) {
            watch(false, turn);
            renewTarget(turn);
        } else {
            member(deadline.member()).ifPresent(member -> remove(member, turn));
        }
    }

    @Override
    public Optional<Refused> commit(GroupRequest.CommitOffsets request, Turn turn) {
        if (request.generationOrEpoch() < 0 && isEmpty()) {
            return Optional.empty();
        }
        return fencing(request.memberId(), Optional.empty())
                .commit(
                        request,
                        offset -> readers.getOrDefault(offset.topic(), List.of()).stream()
                                .map(part -> new TaskRole(part, true)));
    }

    @Override
    public Optional<Refused> read(Optional<String> memberId, int memberEpoch) {
        return fencing(memberId.orElse(""), Optional.empty()).read(memberEpoch);
    }

    @Override
    public Optional<Refused> deleteOffsets() {
        return Optional.empty();
    }

    @Override
    public Predicate<String> subscriptions() {
        return topic -> !isEmpty() && readers.containsKey(topic);
    }

    @Override
    public OptionalLong unusedSinceMs(GroupRecord.CommittedOffset offset) {
        return OptionalLong.of(isEmpty() ? Math.max(lastLeftMs, offset.committedMs()) : offset.committedMs());
    }

    @Override
    public void close() {
        groups.deadlines().cancel(id, Kind.JOIN, "");
    }
}
