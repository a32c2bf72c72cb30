package io.barnabas.log.replication.rules;

import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * Decides for one leadership how close the followers are. One that keeps up has what was committed a moment ago. One that is near may be
 * up to a second behind, as a distant one or one with a slow disk always is under load. For one thread at a time.
 */
public final class LeaderView {

    private static final long MAX_LAG_NS = 200_000_000L;
    private static final long NEAR_LAG_NS = 450_000_000L;

    /** The free space of the partition's nodes. */
    public interface Space {

        /** Whether the replica on a node is on a full disk. */
        boolean isFull(int node);

        /** Whether a follower counts as behind although it has all records. */
        boolean countsAsBehind(int node, boolean isVoter);
    }

    /** The high watermark as it was some time ago. */
    private static final class PastWatermark {
        private final long ageNs;
        private long before;
        private long noted;
        private long notedNs;

        PastWatermark(long ageNs, long before, long noted, long notedNs) {
            this.ageNs = ageNs;
            this.before = before;
            this.noted = noted;
            this.notedNs = notedNs;
        }

        long update(long watermark, long nowNs) {
            if (nowNs - notedNs > ageNs) {
                before = noted;
                noted = watermark;
                notedNs = nowNs;
            }
            return before;
        }
    }

    private final PastWatermark recent;

    /** Begins anew with each generation, so that an empty replica is not near a log that has just been filled. */
    private PastWatermark earlier = new PastWatermark(NEAR_LAG_NS, Long.MAX_VALUE, Long.MAX_VALUE, 0);

    private long generation = -1;

    /** @param endOffset the end of the leader's log at its election: all that earlier leaders committed is below */
    public LeaderView(long endOffset) {
        this.recent = new PastWatermark(MAX_LAG_NS, endOffset, endOffset, 0);
    }

    /**
     * Returns the partition as its leader sees it.
     *
     * @param synced as {@link ReplicaState.Leading#synced}
     * @param changeCanEnd the generation of the last {@link Effect.ChangeCanEnd}
     */
    public LedPartition of(
            ReplicaState state,
            Map<ReplicaId, Long> synced,
            long changeCanEnd,
            IntPredicate isAlive,
            Space space,
            long nowNs) {
        Members members = state.stored().members();
        if (members.generation() != generation) {
            generation = members.generation();
            earlier = new PastWatermark(NEAR_LAG_NS, Long.MAX_VALUE, state.highWatermark(), nowNs);
        }
        long keepsUpFrom = recent.update(state.highWatermark(), nowNs);
        long nearFrom = Math.min(keepsUpFrom, earlier.update(state.highWatermark(), nowNs));
        Map<Integer, LedPartition.Follower> followers = new HashMap<>();
        for (ReplicaId member : members.all()) {
            if (member.node() != state.self().node()) {
                long stored = synced.getOrDefault(member, -1L);
                boolean counts = !space.countsAsBehind(member.node(), members.isVoter(member));
                boolean lacksRoom = space.isFull(member.node())
                        && !space.isFull(state.self().node());
                followers.merge(
                        member.node(),
                        new LedPartition.Follower(
                                isAlive.test(member.node()),
                                counts && stored >= keepsUpFrom,
                                counts && stored >= nearFrom,
                                lacksRoom,
                                stored,
                                state.log().syncedOffset()),
                        (one, other) -> one.isNear() && (one.keepsUp() || !other.keepsUp()) ? one : other);
            }
        }
        return new LedPartition(
                state.stored().currentEpoch(), members.generation(), changeCanEnd == members.generation(), followers);
    }
}
