package io.barnabas.metadata.rules.group;

import io.barnabas.metadata.rules.group.Deadlines.Deadline;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * A group of any kind. A consumer group also serves members that speak the classic protocol, while they move to the new
 * one; share groups and Streams groups refuse them.
 */
sealed interface Group permits ClassicGroup, ConsumerGroup, ShareGroup, StreamsGroup {

    /** The epoch of a new group before its first member, as in Kafka. Epoch 0 is that of members that join. */
    int INITIAL_EPOCH = 1;

    /** The reason for which a request is refused. */
    record Refused(GroupError error, String message) {}

    String id();

    GroupSummary summary();

    /** Whether the group has no members; only then may it be deleted, or become a group of another kind. */
    boolean isEmpty();

    /**
     * Whether the group stays although it has neither members nor offsets, as when a client has yet to join with its
     * new id.
     */
    boolean isKept();

    /** Ends the loading: the sessions of all members begin anew. */
    void loaded(Turn turn);

    default void join(GroupRequest.Join request, long ticket, Turn turn) {
        refuseClassic(GroupError.INCONSISTENT_GROUP_PROTOCOL, ticket, turn);
    }

    default void sync(GroupRequest.Sync request, long ticket, Turn turn) {
        refuseClassic(GroupError.UNKNOWN_MEMBER_ID, ticket, turn);
    }

    default void heartbeat(GroupRequest.Heartbeat request, long ticket, Turn turn) {
        refuseClassic(GroupError.UNKNOWN_MEMBER_ID, ticket, turn);
    }

    default void leave(GroupRequest.Leave request, long ticket, Turn turn) {
        refuseClassic(GroupError.UNKNOWN_MEMBER_ID, ticket, turn);
    }

    private void refuseClassic(GroupError error, long ticket, Turn turn) {
        turn.fail(
                ticket,
                error,
                "Group " + id() + " is a " + summary().protocolType() + " group, which has no classic members.");
    }

    /** Handles a deadline of the group that has passed. */
    void passed(Deadline deadline, Turn turn);

    /**
     * Returns why offsets may not be committed, empty if they may; a commit of a classic member also shows that the
     * member is alive.
     */
    Optional<Refused> commit(GroupRequest.CommitOffsets request, Turn turn);

    /** Returns why a member of that epoch may not read offsets, empty if it may. */
    Optional<Refused> read(Optional<String> memberId, int memberEpoch);

    /** Returns why offsets of topics that no member is subscribed to may not be deleted, empty if they may. */
    Optional<Refused> deleteOffsets();

    /**
     * Returns a test whether a member is subscribed to a topic, by name; offsets of such a topic are neither deleted
     * nor do they expire. To be called once for many topics: it looks at every member.
     */
    Predicate<String> subscriptions();

    /**
     * The time since which an offset counts as unused, or empty when the group's offsets do not expire in its present
     * state.
     */
    OptionalLong unusedSinceMs(GroupRecord.CommittedOffset offset);

    /** Cancels the deadlines of a group that is about to be removed or converted. */
    void close();
}
