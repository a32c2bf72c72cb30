package io.barnabas.metadata.rules.group;

import io.barnabas.metadata.rules.group.GroupRecord.ConsumerMemberState;
import io.barnabas.metadata.rules.group.GroupRequest.ConsumerHeartbeat;
import io.barnabas.metadata.rules.group.GroupResponse.ConsumerHeartbeatDone;
import io.barnabas.metadata.rules.group.MemberReconciliation.Said;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Handles ConsumerGroupHeartbeat, the one request by which members of a consumer group join, stay, reconcile and leave
 * (KIP-848).
 */
final class ConsumerHeartbeats {

    private static final int JOINING = 0;
    private static final int LEAVING = -1;

    private final Groups groups;

    ConsumerHeartbeats(Groups groups) {
        this.groups = groups;
    }

    /** Returns what is wrong with the request in itself, whatever the group is like; empty when it is valid. */
    static Optional<Group.Refused> validationError(ConsumerHeartbeat request) {
        boolean joins = request.memberEpoch() == JOINING;
        Optional<String> validationError = request.validationError();
        if (validationError.isPresent()) {
            return invalid(validationError.get());
        } else if (joins && !request.owned().map(Map::isEmpty).orElse(false)) {
            return invalid("a member that joins must send an empty list of owned partitions");
        } else if (joins
                && request.subscribedTopics().isEmpty()
                && request.subscribedRegex().isEmpty()) {
            return invalid("a member that joins must send its subscription");
        } else if (request.serverAssignor().flatMap(Assignor::named).isEmpty()
                && request.serverAssignor().isPresent()) {
            return refused(
                    GroupError.UNSUPPORTED_ASSIGNOR,
                    "There is no server-side assignor '"
                            + request.serverAssignor().get() + "'; the available assignors are "
                            + Assignor.ALL.stream().map(Assignor::name).toList() + ".");
        }
        return request.subscribedRegex()
                .filter(expression -> !expression.isEmpty())
                .flatMap(TopicExpression::validationError)
                .map(why -> new Group.Refused(GroupError.INVALID_REGULAR_EXPRESSION, why));
    }

    static Optional<Group.Refused> invalid(String validationError) {
        return refused(GroupError.INVALID_REQUEST, "Invalid heartbeat: " + validationError + ".");
    }

    private static Optional<Group.Refused> refused(GroupError error, String message) {
        return Optional.of(new Group.Refused(error, message));
    }

    static boolean leaves(ConsumerHeartbeat request) {
        return request.memberEpoch() < JOINING;
    }

    static boolean joins(ConsumerHeartbeat request) {
        return request.memberEpoch() == JOINING;
    }

    /** Serves a member that joins or stays; the request has no {@link #validationError}. */
    void heartbeat(ConsumerGroup group, ConsumerHeartbeat request, long ticket, Turn turn) {
        String memberId = request.memberId().isEmpty() ? groups.randomId().toString() : request.memberId();
        Optional<Group.Refused> refusal = refusal(group, memberId, request);
        if (refusal.isPresent()) {
            turn.fail(ticket, refusal.get().error(), refusal.get().message());
            return;
        }
        replaceStatic(group, memberId, request, turn);
        Optional<ConsumerMember> known = group.member(memberId);
        ConsumerMember before = known.orElseGet(() -> ConsumerMember.unknown(group.id(), memberId));
        // A member that joins names everything that it wants: fields that it leaves out are reset.
        ConsumerMemberState said =
                joins(request) ? ConsumerMember.unknown(group.id(), memberId).declared() : before.declared();
        ConsumerMemberState declared = declared(said, request);
        Assignor assignor = group.targets().assignor();
        if (known.isEmpty() || !declared.equals(before.declared())) {
            group.write(declared, turn);
        }
        boolean resubscribed = known.isEmpty()
                || !group.targets().assignor().equals(assignor)
                || !declared.subscribedTopics().equals(before.declared().subscribedTopics())
                || !declared.subscribedRegex().equals(before.declared().subscribedRegex());
        if (resubscribed) {
            group.targets().changed(true, turn);
        } else {
            group.targets().watch(turn);
        }
        group.targets().renewIfDue(turn);
        ConsumerMember after = reconcile(group, group.member(memberId).orElseThrow(), request, turn);
        group.heardOf(after, turn);
        boolean everything = joins(request) || tellsEverything(request);
        boolean tell = everything || !after.assigned().equals(before.assigned());
        turn.answer(
                ticket,
                new ConsumerHeartbeatDone(
                        memberId,
                        after.epoch(),
                        group.settings(turn).heartbeatIntervalMs(),
                        tell ? Optional.of(after.assigned()) : Optional.empty()));
    }

    /** Takes the member one step towards its target, unless it first has to hear of partitions from a lost answer. */
    private static ConsumerMember reconcile(
            ConsumerGroup group, ConsumerMember member, ConsumerHeartbeat request, Turn turn) {
        Said<UUID> said = new Said<>(request.owned(), joins(request));
        if (!joins(request) && tellsEverything(request)) {
            MemberAssignment<UUID> next = group.nextAssignment(member, said, turn);
            // A client may send all fields in every heartbeat, and never take the partitions of a deleted topic.
            boolean mayHaveMissed = request.memberEpoch() != member.epoch()
                    || turn.image()
                            .topicNames()
                            .keySet()
                            .containsAll(next.revoking().keySet());
            if (mayHaveMissed
                    && member.assignment()
                            .revokesUnnoticed(next, request.owned().orElseThrow())) {
                return member;
            }
        }
        return group.reconcile(member.id(), said, turn);
    }

    /**
     * Whether the request looks like a member's first heartbeat after a lost answer: the member may not know its
     * assignment.
     */
    private static boolean tellsEverything(ConsumerHeartbeat request) {
        return request.rebalanceTimeoutMs().isPresent()
                && (request.subscribedTopics().isPresent()
                        || request.subscribedRegex().isPresent())
                && request.owned().isPresent();
    }

    private Optional<Group.Refused> refusal(ConsumerGroup group, String memberId, ConsumerHeartbeat request) {
        MemberFencing<UUID> fencing = group.fencing(memberId, request.groupInstanceId());
        return joins(request)
                ? fencing.join(group.members().size(), group.settings().maxSize())
                : fencing.heartbeat(request.memberEpoch(), request.owned());
    }

    /** Lets a static member that joins take over the partitions of the one before it. */
    private static void replaceStatic(ConsumerGroup group, String memberId, ConsumerHeartbeat request, Turn turn) {
        Optional<ConsumerMember> namesake = request.groupInstanceId().flatMap(group::memberByInstance);
        boolean sameProcess = namesake.isPresent()
                && namesake.get().id().equals(memberId)
                && namesake.get().epoch() != MemberAssignment.LEFT_FOR_NOW;
        if (joins(request) && namesake.isPresent() && !sameProcess) {
            group.departures().replace(namesake.get(), memberId, turn);
        }
    }

    private static ConsumerMemberState declared(ConsumerMemberState before, ConsumerHeartbeat request) {
        return new ConsumerMemberState(
                before.group(),
                before.memberId(),
                request.groupInstanceId().or(before::groupInstanceId),
                request.rack().or(before::rack),
                request.clientId(),
                request.clientHost(),
                request.rebalanceTimeoutMs().orElse(before.rebalanceTimeoutMs()),
                request.subscribedTopics().orElse(before.subscribedTopics()),
                request.subscribedRegex().or(before::subscribedRegex),
                request.serverAssignor().or(before::serverAssignor),
                Optional.empty());
    }

    /** Serves a member that leaves, for good or for now. */
    void leave(ConsumerGroup group, ConsumerHeartbeat request, long ticket, Turn turn) {
        Optional<Group.Refused> fenced =
                group.fencing(request.memberId(), request.groupInstanceId()).identity();
        if (fenced.isPresent()) {
            turn.fail(ticket, fenced.get().error(), fenced.get().message());
            return;
        }
        ConsumerMember member = group.member(request.memberId()).orElseThrow();
        if (request.memberEpoch() == LEAVING) {
            group.departures().remove(List.of(member), turn);
        } else {
            group.departures().leaveForNow(member, turn);
        }
        turn.answer(
                ticket,
                new ConsumerHeartbeatDone(
                        member.id(), request.memberEpoch(), 0, Optional.<Map<UUID, Set<Integer>>>empty()));
    }
}
