package io.barnabas.log.replication.rules;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * The state of a replica, from which {@link ReplicaRules} decide.
 *
 * <pre>
 *          StartElection              majority               majority
 *   following ---------> candidate --------------> candidate ---------> leading
 *      ^                 (pre-vote)                                        |
 *      `--------------- a newer epoch, or no majority answers -------------'
 * </pre>
 *
 * @param stored the part that is persisted
 * @param highWatermark the offset up to which enough members hold the log, as far as this replica knows
 * @param minInsyncReplicas {@code min.insync.replicas}: at least this many members, and a majority, hold a committed record
 * @param highestSeenEpoch the newest epoch that a message or the metadata has named
 * @param trimLimit how far this replica may trim its own log
 */
public record ReplicaState(
        ReplicaId self,
        StoredState stored,
        Log log,
        long highWatermark,
        int minInsyncReplicas,
        int highestSeenEpoch,
        Role role,
        TrimLimit trimLimit) {

    /** Creates the state of a replica that trims its log whenever its leader asks for that. */
    public ReplicaState(
            ReplicaId self,
            StoredState stored,
            Log log,
            long highWatermark,
            int minInsyncReplicas,
            int highestSeenEpoch,
            Role role) {
        this(self, stored, log, highWatermark, minInsyncReplicas, highestSeenEpoch, role, TrimLimit.NONE);
    }

    /**
     * The limit on the trims of a tiered log, whose replica keeps all records that its own node has not seen in the store.
     *
     * @param offset the replica trims no further, whatever its leader asks for
     * @param withheld the start offset that the leader has last asked this follower for, if that was beyond the limit; otherwise 0
     */
    public record TrimLimit(long offset, long withheld) {

        public static final TrimLimit NONE = new TrimLimit(Long.MAX_VALUE, 0);

        public boolean isSet() {
            return offset != NONE.offset;
        }
    }

    /**
     * The offsets of the replica's log.
     *
     * @param startOffset offset of the first record
     * @param trimOffset the log start offset once all trims are durable that have begun
     * @param endOffset offset after the last record written
     * @param syncedOffset offset after the last durable record
     * @param truncations how often records were removed from the end
     */
    public record Log(long startOffset, long trimOffset, long endOffset, long syncedOffset, int truncations) {

        Log grownTo(long newEndOffset) {
            return new Log(startOffset, trimOffset, newEndOffset, syncedOffset, truncations);
        }
    }

    /** The replica's role in its partition. */
    public sealed interface Role {}

    /**
     * The replica is a follower, or waits for a leader.
     *
     * @param leader the leader that it follows, or will follow once {@link Message.BeginEpoch} arrives
     * @param history the history of the leader's log; without it no records are accepted
     * @param lost whether the leader is lost, so that this replica would vote for another
     */
    public record Following(Optional<ReplicaId> leader, Optional<LeaderHistory> history, boolean lost) implements Role {

        static final Following NOBODY = new Following(Optional.empty(), Optional.empty(), true);
    }

    /**
     * The replica asks the voters for their votes.
     *
     * @param awaited as in {@link Event.StartElection}
     */
    public record Candidate(int epoch, boolean preVote, Set<ReplicaId> votes, Set<ReplicaId> awaited) implements Role {

        boolean hasWon(Members members) {
            return members.isMajority(votes::contains) && votes.containsAll(awaited);
        }
    }

    /**
     * The replica is the leader.
     *
     * @param ready whether a majority is known to have this epoch's history and all records of earlier epochs
     * @param synced the offset up to which each follower has reported its copy durable, within this generation of members
     * @param starts the log start offset that each follower has reported
     * @param wantedStart the offset at which the log is to begin; the leader trims its own copy last, when enough followers
     *     have done so
     * @param changeCanEnd whether {@link Effect.ChangeCanEnd} was given for this generation
     */
    public record Leading(
            boolean ready,
            Map<ReplicaId, Long> synced,
            Map<ReplicaId, Long> starts,
            long wantedStart,
            boolean changeCanEnd)
            implements Role {

        static Leading begun(long wantedStart) {
            return new Leading(false, Map.of(), Map.of(), wantedStart, false);
        }
    }

    /** The log start offset, or on a leader the one that it is to have soon. */
    public long wantedStart() {
        return role instanceof Leading leader ? leader.wantedStart() : log.startOffset();
    }

    /** The start offset that another replica has, or asks for, if that is beyond the {@link TrimLimit}; otherwise 0. */
    public long withheldStart() {
        return role instanceof Leading leader && leader.wantedStart() > trimLimit.offset()
                ? leader.wantedStart()
                : trimLimit.withheld();
    }

    /** The log's position, as elections compare it. */
    public LogPosition position() {
        return new LogPosition(stored.history().lastEpoch(), log.endOffset());
    }

    /** Returns the leader that this replica follows; empty when it is lost. */
    public Optional<ReplicaId> leader() {
        return role instanceof Following follower && !follower.lost() ? follower.leader() : Optional.empty();
    }

    /**
     * Whether no earlier leader can have shown clients a higher high watermark than this one (KIP-207). That is known once it
     * has reached the start of the leader's epoch, which takes {@code min.insync.replicas} replicas, and not only a majority.
     */
    public boolean coversEarlierEpochs(long watermark) {
        return switch (role) {
            case Leading _ -> watermark >= stored.history().lastStart();
            case Following follower ->
                follower.history().isPresent()
                        && watermark >= follower.history().get().lastStart();
            case Candidate _ -> false;
        };
    }

    /** Whether this replica leads, and knows that a member has synced every record that any leader has committed. */
    public boolean holdsAllCommitted(ReplicaId member) {
        return role instanceof Leading leader
                && (member.equals(self) ? log.syncedOffset() : leader.synced().getOrDefault(member, -1L))
                        >= Math.max(highWatermark, stored.history().lastStart());
    }

    /** Whether the replica leads, or follows a leader whose history it has. */
    public boolean isSettled() {
        return switch (role) {
            case Leading leading -> true;
            case Following follower -> follower.history().isPresent() && !follower.lost();
            case Candidate candidate -> false;
        };
    }

    /**
     * Returns the live follower that has most of the leader's log; empty when there is none, or this replica does not lead.
     *
     * @param preference the partition's nodes, of which the first is chosen among equals
     */
    public Optional<ReplicaId> mostComplete(List<Integer> preference, IntPredicate isAlive) {
        return role instanceof Leading leading
                ? stored.members().current().stream()
                        .filter(member -> !member.equals(self) && isAlive.test(member.node()))
                        .max(Comparator.<ReplicaId>comparingLong(
                                        member -> leading.synced().getOrDefault(member, -1L))
                                .thenComparingInt(member -> -preference.indexOf(member.node())))
                : Optional.empty();
    }

    /** The offset up to which the voter on a node has reported its log as durable to this leader; else -1. */
    public long syncedOn(int node) {
        return role instanceof Leading leading
                ? stored.members().current().stream()
                        .filter(member -> member.node() == node)
                        .mapToLong(member -> leading.synced().getOrDefault(member, -1L))
                        .max()
                        .orElse(-1)
                : -1;
    }
}
