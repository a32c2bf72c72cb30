package io.barnabas.log.replication.rules;

/**
 * A message between two replicas of a partition. When they know different generations of {@link Members}, the receiver notes
 * the epoch and ignores the rest.
 */
public sealed interface Message {

    /** The leader epoch (Raft's term) that the message is about. */
    int epoch();

    /** The generation of {@link Members} that the sender knows. */
    long generation();

    /**
     * A candidate asks for a vote (Raft's RequestVote).
     *
     * @param preVote whether the candidate only asks if it would get the vote: no replica stores anything then, so that a
     *     replica that was cut off and returns disturbs no leader (Raft's pre-vote)
     * @param position how far the candidate's log has come; a replica votes only for a log that is no less up to date than
     *     its own
     */
    record VoteRequest(int epoch, long generation, boolean preVote, LogPosition position) implements Message {}

    /**
     * Answers {@link VoteRequest}.
     *
     * @param currentEpoch the newest epoch in which the sender has voted, been a candidate or followed a leader
     */
    record VoteResponse(int epoch, long generation, boolean preVote, boolean granted, int currentEpoch)
            implements Message {}

    /**
     * The leader announces itself to a follower, with the history of its log.
     *
     * @param startOffset the leader's log start offset
     * @param forNewLog whether the message brings all that a log needs which begins at {@code startOffset}: the producers
     *     that the leader still knows, though its log no longer has their records
     */
    record BeginEpoch(int epoch, long generation, LeaderHistory history, long startOffset, boolean forNewLog)
            implements Message {}

    /**
     * Answers {@link BeginEpoch}: the follower wants the leader's records from {@code endOffset} on, and reports its durable
     * copy as {@link Synced} does.
     */
    record Follow(int epoch, long generation, long startOffset, long endOffset, long syncedOffset) implements Message {}

    /**
     * A follower reports that its copy of the log is durable from {@code startOffset} up to {@code syncedOffset}. The leader of a
     * compacted partition passes on the lowest of the {@linkplain FollowerCopies#awaited reports that removals wait for}.
     */
    record Synced(int epoch, long generation, long startOffset, long syncedOffset) implements Message {}

    /**
     * The leader sends records of its log, or only the log start offset and the high watermark.
     *
     * @param from offset of the first record
     * @param to offset after the last record
     * @param startOffset the offset at which the log is to begin: all records below are committed and trimmed
     * @param highWatermark the offset up to which enough members hold the log
     */
    record Records(int epoch, long generation, long from, long to, long startOffset, long highWatermark)
            implements Message {}

    /**
     * A follower asks for {@link BeginEpoch}, because it has just started, knows new members or lacks records.
     *
     * @param forNewLog whether the follower's log has to begin anew at the leader's log start offset
     */
    record FindLeader(int epoch, long generation, boolean forNewLog) implements Message {}

    /** Rejects a leader's message: the sender knows a newer epoch. */
    record StaleEpoch(int epoch, long generation) implements Message {}

    /** The sender stops, or does not lead any more. */
    record SteppedDown(int epoch, long generation) implements Message {}

    /**
     * The leader asks a follower that has the whole log to start an election at once and take its place (Raft's leadership
     * transfer).
     */
    record TimeoutNow(int epoch, long generation) implements Message {}

    /**
     * The leader's next batches may lack tombstones and transaction markers below an offset, and so will the follower's log. From
     * feature level 10 on.
     */
    record Removed(int epoch, long generation, long toOffset) implements Message {}
}
