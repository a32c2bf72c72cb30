package io.barnabas.net.feature.balance.rules;

import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A partition in a {@link ClusterModel}, with the replicas that it has after the moves planned so far. */
final class Placed {

    /** The moves that a partition allows. Each constant allows fewer than the one before it. */
    enum Freedom {
        FREE,
        /** It has moved lately, and does not move for sizes or traffic, whose figures may have been chance. */
        RESTING,
        /** It has lately moved for its size or its traffic, and is not moved back for a count. */
        FITTED,
        /** An operator has placed it; it moves only where it has to. */
        PINNED,
        /** A replica is not in sync; it moves only where it has to. */
        DEGRADED,
        /** A move is under way or was just given up, or its size is not known. */
        BUSY,
        /** It lacks a majority, and so a leader that could move it. */
        OFFLINE
    }

    /** The numbers of a topic's replicas and leaders, by {@link NodeModel#index}. */
    static final class Spread {
        final int[] replicas;
        final int[] leaders;

        Spread(int hosts) {
            replicas = new int[hosts];
            leaders = new int[hosts];
        }
    }

    final UUID id;
    final TopicInfo topic;
    final PartitionInfo info;
    /** Null for a topic of one partition. */
    final @Nullable Spread spread;

    final NodeModel[] original;
    /** The first is the preferred leader. The array is replaced, never changed. */
    NodeModel[] hosts;

    Freedom freedom = Freedom.FREE;
    /** Whether an operator has placed it, which a stricter {@link #freedom} hides. */
    boolean isPinned;

    long bytes;
    long bytesIn;
    long bytesOut;

    /** Why the plan changes the partition; null while it does not. */
    Move.@Nullable Reason reason;

    /** The partition whose move this one makes up for. */
    @Nullable
    Placed counterOf;

    Placed(UUID id, TopicInfo topic, PartitionInfo info, @Nullable Spread spread, NodeModel[] hosts) {
        this.id = id;
        this.topic = topic;
        this.info = info;
        this.spread = spread;
        this.original = hosts;
        this.hosts = hosts;
    }

    String name() {
        return topic.name() + ":" + info.partition();
    }

    boolean allows(Freedom most) {
        return freedom.ordinal() <= most.ordinal();
    }

    boolean isOn(NodeModel host) {
        return indexIn(hosts, host) >= 0;
    }

    static int indexIn(NodeModel[] hosts, NodeModel host) {
        for (int i = 0; i < hosts.length; i++) {
            if (hosts[i] == host) {
                return i;
            }
        }
        return -1;
    }

    /** Counts the replicas in a rack, without that on one node. */
    int inRack(int rack, @Nullable NodeModel except) {
        int count = 0;
        for (NodeModel host : hosts) {
            if (host.rack == rack && host != except) {
                count++;
            }
        }
        return count;
    }

    /** Whether the replicas are spread over the racks at least as well after one has moved. */
    boolean keepsRacks(NodeModel from, NodeModel to) {
        return from.rack == to.rack || inRack(to.rack, from) <= inRack(from.rack, from);
    }

    /** The load that any replica puts on its node. */
    double ofReplica(Measure measure) {
        return switch (measure) {
            case REPLICAS -> 1;
            case BYTES -> bytes;
            case LEADERS -> 0;
            case TRAFFIC -> bytesIn;
        };
    }

    /** The load that the leader has in addition: it sends to consumers and to followers. */
    double ofLeading(Measure measure) {
        return switch (measure) {
            case REPLICAS, BYTES -> 0;
            case LEADERS -> 1;
            case TRAFFIC -> bytesOut + (double) bytesIn * (hosts.length - 1);
        };
    }
}
