package io.barnabas.net.feature.share.partition;

import io.barnabas.log.PartitionReplica;
import io.barnabas.net.feature.share.rules.Pace;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The share session of one member of a share group with this node (KIP-932): the partitions that the member wants, and those
 * in which it may hold records. The member's requests come one after the other, each with the next epoch.
 */
public final class ShareSession {

    /**
     * A partition that a member wants. Comparable, so that a map stays fast even when a client chooses ids that share one
     * hash code.
     */
    public record Wanted(UUID topicId, int partition) implements Comparable<Wanted> {
        @Override
        public int compareTo(Wanted other) {
            int byTopic = topicId.compareTo(other.topicId);
            return byTopic != 0 ? byTopic : Integer.compare(partition, other.partition);
        }
    }

    private final String group;
    private final String member;
    private final SharedPartitions partitions;
    private final LinkedHashSet<Wanted> wanted = new LinkedHashSet<>();
    private final Map<Wanted, SharedPartition> joined = new HashMap<>();
    private Pace pace = new Pace(SharedPartition.nowMs());
    private int epoch = 1;
    private boolean ended;

    ShareSession(String group, String member, SharedPartitions partitions) {
        this.group = group;
        this.member = member;
        this.partitions = partitions;
    }

    /** The member's id. */
    public String member() {
        return member;
    }

    /** Takes over the partitions of the member's earlier session; the member keeps its records, and its partitions their turns. */
    synchronized void replace(ShareSession before) {
        synchronized (before) {
            before.wanted.reversed().stream().filter(wanted::contains).forEach(wanted::addFirst);
            pace = before.pace;
            joined.putAll(before.joined);
            before.joined.clear();
            before.ended = true;
        }
    }

    /** Whether a request carries the expected epoch; if so, the session moves on to the next epoch. */
    synchronized boolean advance(int askedEpoch) {
        if (askedEpoch != epoch) {
            return false;
        }
        epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        return true;
    }

    /** Adds partitions to those that the member wants, and removes others. */
    public synchronized void update(Collection<Wanted> added, Collection<Wanted> forgotten) {
        wanted.addAll(added);
        forgotten.forEach(wanted::remove);
    }

    /** Begins a fetch, and returns the partitions that the member wants, those first that were served longest ago. */
    public synchronized List<Wanted> beginFetch() {
        pace.beginFetch();
        return List.copyOf(wanted);
    }

    /**
     * Ends the turns of the partitions that a response has records of. The last of several keeps its turn, since it may have got
     * only the rest of the response.
     */
    public synchronized void served(List<Wanted> inOrder) {
        inOrder.stream()
                .limit(Math.max(1, inOrder.size() - 1))
                .filter(wanted::contains)
                .forEach(wanted::addLast);
    }

    /** Returns a partition that this node leads, for the member to read and to acknowledge. */
    public synchronized SharedPartition partition(Wanted which, PartitionReplica replica, int leaderEpoch) {
        SharePlace place = new SharePlace(group, which.topicId(), which.partition());
        SharedPartition known = joined.get(which);
        while (true) {
            SharedPartition current = partitions.of(place, replica, leaderEpoch);
            if (current == known || ended || current.join(member, pace)) {
                joined.put(which, current);
                return current;
            }
        }
    }

    /** Drops the closed partitions, and leaves those that the member no longer wants and holds no records of. */
    synchronized void sweep() {
        joined.entrySet()
                .removeIf(entry -> !entry.getValue().isUsable()
                        || (!wanted.contains(entry.getKey()) && entry.getValue().leaveIfIdle(member)));
    }

    /** Ends the session: the member leaves its partitions and releases its records. */
    void end() {
        List<SharedPartition> left;
        synchronized (this) {
            ended = true;
            left = List.copyOf(joined.values());
            joined.clear();
        }
        left.forEach(partition -> partition.leave(member));
    }
}
