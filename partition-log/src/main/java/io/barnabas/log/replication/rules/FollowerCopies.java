package io.barnabas.log.replication.rules;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * Decides for one leadership how far compaction may remove tombstones and transaction markers, and which followers are
 * outdated by a removal.
 *
 * <p>A tombstone or marker changes the meaning of earlier records. A follower that has those records, and continues its log
 * after the leader has removed the tombstone or marker, would serve deleted keys and aborted records. So removals wait for the
 * followers. A follower for which they have not waited is outdated, and gets no more records until it begins anew.
 */
public final class FollowerCopies {

    /** How long removals wait for a learner that makes no progress. */
    public static final long PROGRESS_TIMEOUT_NS = 300_000_000_000L;

    private static final long NOT_EMPTY = Long.MAX_VALUE;

    private final Map<ReplicaId, Copy> copies = new HashMap<>();

    private final IntPredicate isAlive;

    /** @param isAlive whether a node is heard */
    public FollowerCopies(IntPredicate isAlive) {
        this.isAlive = isAlive;
    }

    private static final class Copy {
        /** The last durable end that the follower has reported. */
        long offset;

        long progressNs;

        /** The offset at which the follower's log has no records and no open transactions of its own. */
        long emptyAt;

        /** For a follower that began empty under this leader: the offset after the highest removal since. */
        long removedSince = NOT_EMPTY;

        boolean isOutdated;

        Copy(long nowNs) {
            progressNs = nowNs;
        }
    }

    private Copy copy(ReplicaId follower, long nowNs) {
        return copies.computeIfAbsent(follower, _ -> new Copy(nowNs));
    }

    /** Notes that a follower is told to empty its log, and to begin at an offset with the leader's producers. */
    public void reset(ReplicaId follower, long startOffset, long nowNs) {
        copy(follower, nowNs).emptyAt = startOffset;
    }

    /**
     * Notes that a follower asks for the records from the end of its log.
     *
     * @param removingTo the offset after a removal that has begun and not ended; 0 if there is none
     */
    public void follows(ReplicaId follower, long endOffset, long removingTo, long nowNs) {
        Copy copy = copy(follower, nowNs);
        if (endOffset == copy.emptyAt) {
            copy.removedSince = removingTo;
            copy.isOutdated = false;
        } else if (endOffset < copy.offset) {
            // Its disk has lost writes, or is an old copy with records from before it began anew.
            copy.removedSince = NOT_EMPTY;
        }
        copy.offset = Math.min(copy.offset, endOffset);
    }

    /** Notes that tombstones or markers below an offset are about to be removed. */
    public void removing(long toOffset) {
        copies.values().forEach(copy -> copy.removedSince = Math.max(copy.removedSince, toOffset));
    }

    /**
     * Whether a follower may be sent batches that lack the record at an offset. If it may have needed that record, it is
     * outdated from now on.
     *
     * @param removedTo the offset below which the leader's log may lack tombstones and markers
     */
    public boolean maySkip(ReplicaId follower, long missingOffset, long removedTo, Members members, long nowNs) {
        Copy copy = copy(follower, nowNs);
        copy.isOutdated |= missingOffset < Math.min(removedTo, copy.removedSince);
        return !copy.isOutdated || isNeeded(follower, members);
    }

    /**
     * Whether the partition has no majority without an outdated follower, which then continues until it can be replaced. Removals
     * wait for voters, so a voter is outdated only by an assumed removal, or after its disk has lost writes.
     */
    private boolean isNeeded(ReplicaId follower, Members members) {
        return members.isVoter(follower)
                && !members.isMajority(member -> isAlive.test(member.node()) && !isOutdated(member));
    }

    public boolean isOutdated(ReplicaId follower) {
        Copy copy = copies.get(follower);
        return copy != null && copy.isOutdated;
    }

    /** Returns the members that have to begin anew now. */
    public Set<ReplicaId> outdated(Members members) {
        return copies.keySet().stream()
                .filter(follower ->
                        isOutdated(follower) && members.all().contains(follower) && !isNeeded(follower, members))
                .collect(Collectors.toSet());
    }

    /**
     * Returns the followers for which removals wait, with the durable ends of their logs. Those are the voters, and the
     * learners that make progress. A new copy is also waited for while its node restarts, because any removal could outdate it.
     *
     * @param state that of the leader
     */
    public Map<ReplicaId, Long> awaited(ReplicaState state, long removedTo, long nowNs) {
        Members members = state.stored().members();
        Set<ReplicaId> followers = members.all();
        followers.remove(state.self());
        copies.keySet().retainAll(followers);
        Map<ReplicaId, Long> synced = state.role() instanceof ReplicaState.Leading leader ? leader.synced() : Map.of();
        Map<ReplicaId, Long> awaited = new HashMap<>();
        for (ReplicaId follower : followers) {
            Copy copy = copy(follower, nowNs);
            long offset = synced.getOrDefault(follower, copy.offset);
            if (offset > copy.offset || offset >= state.highWatermark()) {
                copy.progressNs = nowNs;
            }
            copy.offset = offset;
            boolean isNewCopy = copy.removedSince <= offset && offset < removedTo;
            boolean progresses =
                    nowNs - copy.progressNs < PROGRESS_TIMEOUT_NS && (isNewCopy || isAlive.test(follower.node()));
            if (members.isVoter(follower) || progresses) {
                awaited.put(follower, offset);
            }
        }
        return awaited;
    }

    /** Whether a follower has made no progress for {@link #PROGRESS_TIMEOUT_NS}, as of the last call of {@link #awaited}. */
    public boolean isStalled(ReplicaId follower, long nowNs) {
        return nowNs - copy(follower, nowNs).progressNs >= PROGRESS_TIMEOUT_NS;
    }
}
