package io.barnabas.net.node.rules;

import io.barnabas.log.replication.rules.LedPartition;
import io.barnabas.metadata.rules.image.PartitionInfo;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;

/**
 * Decides when a leader yields to a follower because it may be the slow one: at least two replicas follow it, and all of them lag.
 * One follower alone is as likely to be at fault as its leader.
 *
 * <p>If every node is overloaded, the next leader yields too. So a node waits twice as long after each time.
 */
final class SlowLeaderRule {

    /** With the default lag time, the longest wait ends before leadership returns to the preferred replica. */
    private static final int MOST_DOUBLINGS = 4;

    private record Yielded(long atNs, int doublings) {}

    private final long lagTimeNs;

    /** In order of time. */
    private final SequencedMap<UUID, Yielded> yielded = new LinkedHashMap<>();

    SlowLeaderRule(long lagTimeNs) {
        this.lagTimeNs = lagTimeNs;
    }

    /** Returns the voter with the longest log, if the leader is to yield now. */
    Optional<Integer> successor(UUID id, PartitionInfo partition, LedPartition led, IsrChange.Peers peers, long nowNs) {
        forgetOld(nowNs);
        if (yielded.get(id) instanceof Yielded last && nowNs - last.atNs() < lagTimeNs << last.doublings()) {
            return Optional.empty();
        }
        // A replica that is being added lags because it has the whole log to copy.
        List<Integer> following = partition.replicas().stream()
                .filter(node -> peers.isLive().test(node) && led.follows(node))
                .filter(node -> partition.members().voters().contains(node)
                        || !partition.adding().contains(node))
                .toList();
        if (following.size() < 2 || !following.stream().allMatch(peers.isLagging()::test)) {
            return Optional.empty();
        }
        return following.stream()
                .filter(partition.members().voters()::contains)
                .max(Comparator.comparingLong(led::offsetOf));
    }

    /** Notes that this node has begun to transfer a leadership to the {@link #successor}. */
    void yields(UUID id, long nowNs) {
        Yielded last = yielded.get(id);
        yielded.putLast(id, new Yielded(nowNs, last == null ? 1 : Math.min(last.doublings() + 1, MOST_DOUBLINGS)));
    }

    private void forgetOld(long nowNs) {
        while (!yielded.isEmpty()
                && nowNs - yielded.firstEntry().getValue().atNs() > lagTimeNs << (MOST_DOUBLINGS + 2)) {
            yielded.pollFirstEntry();
        }
    }
}
