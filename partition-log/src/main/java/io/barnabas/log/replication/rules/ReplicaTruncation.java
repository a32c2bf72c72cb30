package io.barnabas.log.replication.rules;

import io.barnabas.log.replication.rules.ReplicaState.Leading;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * Decides how a replica carries out a {@link Truncation} of committed records. Each replica does that by itself, while it is
 * stopped, and before it votes or counts in the truncation's generation:
 *
 * <ol>
 *   <li>it stores the new members, a history that fits the shorter log, and the offset, in one write ({@link #begin});
 *   <li>it removes the records, and then the offset from its stored state ({@link #finish}), at every start until that is done;
 *   <li>it is {@linkplain ReplicaRules#restore restored} as a follower, so that no epoch has records of both histories.
 * </ol>
 */
public final class ReplicaTruncation {

    private ReplicaTruncation() {}

    /**
     * Whether a replica leads and has committed its whole log in its generation of members. A majority then knows that
     * generation, so that no replica which knows only an earlier one can add a committed record.
     */
    public static boolean hasCommittedAll(ReplicaState state) {
        long end = state.log().endOffset();
        return state.role() instanceof Leading leader
                && leader.ready()
                && state.highWatermark() == end
                && state.log().syncedOffset() == end;
    }

    /**
     * Returns the offset at which a replica has yet to truncate its log: the lowest of all truncations that it has missed or
     * not finished.
     */
    public static OptionalLong dueOffset(StoredState stored, List<Truncation> truncations) {
        LongStream missed = truncations.stream()
                .filter(truncation -> truncation.generation() > stored.members().generation())
                .mapToLong(Truncation::offset);
        return LongStream.concat(missed, stored.truncateTo().stream()).min();
    }

    /**
     * Returns the state to store before any record is removed. The history keeps all its epochs: without those that began
     * beyond the offset, a replica with an uncommitted record of an earlier epoch would win the next election (Raft, figure 8).
     *
     * @param members the members in a generation that is not below those of the truncations
     */
    public static StoredState begin(StoredState stored, Members members, long offset) {
        return new StoredState(
                stored.currentEpoch(), stored.history().clampedTo(offset), members, OptionalLong.of(offset));
    }

    /**
     * Returns the effects that finish a stored truncation; none when there is none. A log that has been trimmed beyond the offset
     * begins anew there. So does one that is emptied: that changes no segment in place, so all can be set aside as hard links.
     */
    public static List<Effect> finish(StoredState stored, long startOffset, long endOffset) {
        if (stored.truncateTo().isEmpty()) {
            return List.of();
        }
        long offset = stored.truncateTo().getAsLong();
        List<Effect> effects = new ArrayList<>();
        if (offset < startOffset || (offset == 0 && endOffset > 0)) {
            effects.add(new Effect.Reset(offset));
        } else if (offset < endOffset) {
            effects.add(new Effect.Truncate(offset));
        }
        effects.add(new Effect.Store(new StoredState(stored.currentEpoch(), stored.history(), stored.members())));
        return List.copyOf(effects);
    }
}
