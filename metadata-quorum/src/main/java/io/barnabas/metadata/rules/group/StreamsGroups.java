package io.barnabas.metadata.rules.group;

import io.barnabas.metadata.rules.group.Group.Refused;
import io.barnabas.metadata.rules.group.GroupRequest.StreamsHeartbeat;
import io.barnabas.metadata.rules.group.streams.StreamsClient;
import io.barnabas.metadata.rules.group.streams.TaskRole;
import io.barnabas.metadata.rules.group.streams.Topology;
import java.util.Map;
import java.util.Optional;

/** The Streams groups of a shard (KIP-1071), and the heartbeat by which their members join, stay, reconcile and leave. */
final class StreamsGroups {

    private static final int JOINING = 0;
    private static final int LEAVING = -1;
    private static final int MAX_ID_LENGTH = 255;

    private final Groups groups;

    StreamsGroups(Groups groups) {
        this.groups = groups;
    }

    void replay(GroupRecord.OfStreamsGroup record) {
        find(record.group()).orElseGet(() -> create(record.group())).apply(record);
    }

    private Optional<StreamsGroup> find(String id) {
        return groups.find(id).filter(StreamsGroup.class::isInstance).map(StreamsGroup.class::cast);
    }

    private StreamsGroup create(String id) {
        StreamsGroup created = new StreamsGroup(groups, id);
        groups.put(created);
        return created;
    }

    void describe(GroupRequest.DescribeStreams request, long ticket, Turn turn) {
        find(request.group())
                .ifPresentOrElse(
                        group -> turn.answer(ticket, group.description()),
                        () -> turn.fail(
                                ticket,
                                GroupError.GROUP_ID_NOT_FOUND,
                                "There is no Streams group " + request.group() + "."));
    }

    void heartbeat(StreamsHeartbeat request, long ticket, Turn turn) {
        Optional<StreamsGroup> found = find(request.group());
        Optional<Refused> refusal = validationError(request)
                .or(() -> found.isPresent() ? refusal(found.get(), request, turn) : creationRefusal(request));
        if (refusal.isPresent()) {
            turn.fail(ticket, refusal.get().error(), refusal.get().message());
            return;
        }
        StreamsGroup group = found.orElseGet(() -> {
            // An empty group of another kind leaves its offsets to the new one.
            groups.find(request.group()).ifPresent(other -> {
                other.close();
                turn.write(new GroupRecord.MembershipRemoved(other.id()));
            });
            return create(request.group());
        });
        request.topology().ifPresent(topology -> group.beforeJoin(topology, turn));
        if (request.shutdown()) {
            group.shutDown(request.memberId(), turn);
        }
        turn.answer(ticket, request.memberEpoch() < JOINING ? leave(group, request, turn) : stay(group, request, turn));
    }

    /** Returns what is wrong with the request in itself, whatever the group is like; empty when it is valid. */
    private static Optional<Refused> validationError(StreamsHeartbeat request) {
        boolean joins = request.memberEpoch() == JOINING;
        Optional<String> validationError = request.validationError();
        if (request.memberId().isBlank() || request.memberId().length() > MAX_ID_LENGTH) {
            return ConsumerHeartbeats.invalid("the member id must have 1 to " + MAX_ID_LENGTH + " characters");
        } else if (validationError.isPresent()) {
            return ConsumerHeartbeats.invalid(validationError.get());
        } else if (joins != request.topology().isPresent()) {
            return ConsumerHeartbeats.invalid("a member must send its topology when it joins, and only then");
        } else if (joins && !request.tasks().owned().map(Map::isEmpty).orElse(false)) {
            return ConsumerHeartbeats.invalid("a member that joins must send empty lists of tasks");
        } else if (request.client().size() > StreamsClient.MAX_SIZE) {
            return ConsumerHeartbeats.invalid(
                    "the member's names and tags exceed " + StreamsClient.MAX_SIZE + " bytes");
        }
        return request.topology()
                .flatMap(Topology::validationError)
                .flatMap(why -> refused(GroupError.STREAMS_INVALID_TOPOLOGY, "Invalid topology: " + why + "."));
    }

    private Optional<Refused> creationRefusal(StreamsHeartbeat request) {
        Optional<Group> other = groups.find(request.group());
        if (other.isPresent() && other.get() instanceof ShareGroup) {
            return refused(GroupError.GROUP_ID_NOT_FOUND, "Group " + request.group() + " is a share group.");
        } else if (other.isPresent() && !other.get().isEmpty()) {
            return refused(
                    GroupError.GROUP_ID_NOT_FOUND,
                    "Group " + request.group()
                            + " has members of another protocol; it can become a Streams group once it is empty.");
        }
        return request.memberEpoch() == JOINING
                ? Optional.empty()
                : refused(GroupError.GROUP_ID_NOT_FOUND, "There is no Streams group " + request.group() + ".");
    }

    private static Optional<Refused> refusal(StreamsGroup group, StreamsHeartbeat request, Turn turn) {
        MemberFencing<TaskRole> fencing = group.fencing(request.memberId(), request.groupInstanceId());
        if (request.memberEpoch() < JOINING) {
            return fencing.identity();
        } else if (request.memberEpoch() > JOINING) {
            return fencing.heartbeat(
                    request.memberEpoch(),
                    group.member(request.memberId())
                            .flatMap(member -> request.tasks().owned().map(member::withoutPromoted)));
        }
        boolean alone = group.members().stream()
                .allMatch(member -> member.isAway() || member.id().equals(request.memberId()));
        if (!alone && !request.topology().orElseThrow().equals(group.topology())) {
            return refused(
                    GroupError.STREAMS_INVALID_TOPOLOGY_EPOCH,
                    "The members of group " + group.id()
                            + " run a different topology. Stop all of them before starting the new topology.");
        }
        return fencing.join(group.members().size(), group.settings(turn).maxSize());
    }

    private static Optional<Refused> refused(GroupError error, String message) {
        return Optional.of(new Refused(error, message));
    }

    private static GroupResponse leave(StreamsGroup group, StreamsHeartbeat request, Turn turn) {
        StreamsMember member = group.member(request.memberId()).orElseThrow();
        if (request.memberEpoch() == LEAVING) {
            group.remove(member, turn);
        } else {
            group.put(member.with(member.assignment().leftForNow()), turn);
        }
        return new GroupResponse.Done();
    }

    private static GroupResponse stay(StreamsGroup group, StreamsHeartbeat request, Turn turn) {
        boolean joins = request.memberEpoch() == JOINING;
        MemberAssignment<TaskRole> before = update(group, request, turn).assignment();
        group.reported(request.memberId(), request.tasks());
        group.renewTarget(turn);
        StreamsMember member = group.reconcile(request, turn);
        MemberAssignment<TaskRole> after = member.assignment();
        // A member names its tasks after a lost answer too, which may have had another assignment.
        boolean tell = joins
                || !after.assigned().equals(before.assigned())
                || request.tasks()
                        .owned()
                        .filter(owned -> !owned.equals(after.assigned())
                                || !before.revoking().isEmpty())
                        .isPresent();
        boolean tellEndpoints =
                request.endpointsEpoch() != group.endpointsEpoch() || (joins && group.endpointsEpoch() > 0);
        return new GroupResponse.StreamsHeartbeatDone(
                after.epoch(),
                group.settings(turn),
                group.statuses(member, turn),
                tell ? Optional.of(after.assigned()) : Optional.empty(),
                group.endpointsEpoch(),
                tellEndpoints ? Optional.of(group.endpoints(turn.image())) : Optional.empty(),
                group.layout().missing());
    }

    /** Adds the sender to the group, in the place of the static member before it if there is one, or updates it. */
    private static StreamsMember update(StreamsGroup group, StreamsHeartbeat request, Turn turn) {
        String memberId = request.memberId();
        StreamsMember before = group.memberByInstance(request.groupInstanceId())
                .or(() -> group.member(memberId))
                .orElse(null);
        StreamsMember after;
        if (before == null) {
            after = new StreamsMember(memberId, request.client(), MemberAssignment.none(), Map.of());
        } else if (request.memberEpoch() == JOINING) {
            // It runs nothing now, and gets the tasks of its target again as far as they are free.
            after = new StreamsMember(memberId, request.client(), MemberAssignment.none(), before.target());
        } else {
            after = new StreamsMember(
                    memberId, before.client().updated(request.client()), before.assignment(), before.target());
        }
        group.watch(
                before == null
                        || !before.process().equals(after.process())
                        || !before.tags().equals(after.tags()),
                turn);
        if (before != null && !before.id().equals(memberId)) {
            group.member(memberId).ifPresent(sameId -> group.remove(sameId, turn));
            group.drop(before, turn);
        }
        group.put(after, turn);
        return after;
    }
}
