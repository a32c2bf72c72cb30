package io.barnabas.log.replication.rules;

/**
 * An action that {@link ReplicaRules} ask for. Effects are carried out in the order given. {@link Store}, {@link Truncate} and
 * {@link Reset} must be durable before any later effect of the same replica begins, also those of later events: the messages
 * sent then vouch for them.
 */
public sealed interface Effect {

    /** Persists a state in place of the one before. */
    record Store(StoredState state) implements Effect {}

    /** Truncates the log: removes all records from an offset on. */
    record Truncate(long endOffset) implements Effect {}

    /**
     * Removes all records and begins the log anew at an offset, with the producers that came with {@link
     * Message.BeginEpoch#forNewLog}.
     */
    record Reset(long startOffset) implements Effect {}

    /** Appends records that came from the leader. */
    record Append(long from, long to) implements Effect {}

    /**
     * Trims the log: deletes the records below an offset, all of which are committed. The same trim may be asked for again.
     */
    record Trim(long startOffset) implements Effect {}

    /** Sends a message. */
    record Send(ReplicaId to, Message message) implements Effect {}

    /**
     * Sends a follower all records from an offset on, and new ones as they come, until the connection breaks or another such
     * effect replaces this one.
     */
    record Stream(ReplicaId to, long from) implements Effect {}

    /** Advances the high watermark: records below it may be read. */
    record Commit(long highWatermark) implements Effect {}

    /** This replica was elected leader. It does not serve clients before {@link Ready}. */
    record Elected(int epoch) implements Effect {}

    /** The leader's log is known to have all that earlier leaders committed: from now on it serves clients. */
    record Ready(int epoch) implements Effect {}

    /** This replica is no longer the leader. */
    record LeadershipLost(int epoch) implements Effect {}

    /**
     * Enough members have the log for a change of members to end: the metadata may end the joint configuration of this
     * generation.
     */
    record ChangeCanEnd(long generation) implements Effect {}
}
