package io.barnabas.log.replication.rules;

import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;

/** Decides for one leadership which followers keep up: those that have what was committed a moment ago. For one thread at a time. */
public final class LeaderView {

    private static final long MAX_LAG_NS = 200_000_000L;

    /** The free space of the partition's nodes. */
    public interface Space {

        /** Whether the replica on a node is on a full disk. */
        boolean isFull(int node);

        /** Whether a follower counts as behind although it has all records. */
        boolean countsAsBehind(int node, boolean isVoter);
    }

    /** The high watermark when {@link #of} last noted it, and the one that it had noted before. */
    private long watermarkThen;

    private long watermarkBefore;
    private long watermarkThenNs;

    /** @param endOffset the end of the leader's log at its election: all that earlier leaders committed is below */
    public LeaderView(long endOffset) {
        this.watermarkThen = endOffset;
        this.watermarkBefore = endOffset;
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
        if (nowNs - watermarkThenNs > MAX_LAG_NS) {
            watermarkBefore = watermarkThen;
            watermarkThen = state.highWatermark();
            watermarkThenNs = nowNs;
        }
        Map<Integer, LedPartition.Follower> followers = new HashMap<>();
        Members members = state.stored().members();
        for (ReplicaId member : members.all()) {
            if (member.node() != state.self().node()) {
                long stored = synced.getOrDefault(member, -1L);
                boolean keepsUp =
                        stored >= watermarkBefore && !space.countsAsBehind(member.node(), members.isVoter(member));
                boolean lacksRoom = space.isFull(member.node())
                        && !space.isFull(state.self().node());
                followers.merge(
                        member.node(),
                        new LedPartition.Follower(
                                isAlive.test(member.node()),
                                keepsUp,
                                lacksRoom,
                                stored,
                                state.log().syncedOffset()),
                        (one, other) -> one.keepsUp() ? one : other);
            }
        }
        return new LedPartition(
                state.stored().currentEpoch(), members.generation(), changeCanEnd == members.generation(), followers);
    }
}
