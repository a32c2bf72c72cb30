package io.barnabas.net.feature.share.partition;

import io.barnabas.log.PartitionReplica;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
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

    /** Takes over the partitions of the member's earlier session; the member keeps the records that it has acquired. */
    synchronized void replace(ShareSession before) {
        synchronized (before) {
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

    /** Returns the partitions that the member wants, each time beginning with another one. */
    public synchronized List<Wanted> inTurn() {
        List<Wanted> all = new ArrayList<>(wanted);
        Collections.rotate(all, -epoch);
        return all;
    }

    /** Returns a partition that this node leads, for the member to read and to acknowledge. */
    public synchronized SharedPartition partition(Wanted which, PartitionReplica replica, int leaderEpoch) {
        SharePlace place = new SharePlace(group, which.topicId(), which.partition());
        SharedPartition known = joined.get(which);
        while (true) {
            SharedPartition current = partitions.of(place, replica, leaderEpoch);
            if (current == known || ended || current.join(member)) {
                joined.put(which, current);
                return current;
            }
        }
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
