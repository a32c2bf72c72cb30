package io.barnabas.net.feature.balance.rules;

import io.barnabas.net.admin.message.balance.BalanceReport.NodeState;
import io.barnabas.net.admin.message.balance.NodeLoad;
import java.util.List;

/** A node in a {@link ClusterModel}, with the load that it has after the moves planned so far. */
final class NodeModel {

    /** Moves that can wait leave a disk this many per cent below its limit, so that they never cause one back. */
    static final int MARGIN_PERCENT = 5;

    final int id;
    /** The position among all nodes. */
    final int index;
    /** The number of its rack; a node without a rack has one of its own. */
    final int rack;

    final NodeState state;
    final List<NodeLoad.Volume> volumes;
    final long totalBytes;
    final long usedBytes;

    /** By {@link Measure}. */
    final double[] load = new double[Measure.COUNT];

    /** The partitions that have a replica here. */
    final Ring held = new Ring(partition -> partition.isOn(this));

    /** The partitions whose preferred leader is here. */
    final Ring led = new Ring(partition -> partition.hosts[0] == this);

    long incomingBytes;
    long outgoingBytes;

    private final long roomBytes;
    private final long largestRoomBytes;

    NodeModel(int id, int index, int rack, NodeState state, List<NodeLoad.Volume> volumes) {
        this.id = id;
        this.index = index;
        this.rack = rack;
        this.state = state;
        this.volumes = volumes;
        this.totalBytes =
                volumes.stream().mapToLong(NodeLoad.Volume::totalBytes).sum();
        this.usedBytes = volumes.stream().mapToLong(NodeLoad.Volume::usedBytes).sum();
        this.roomBytes = volumes.stream().mapToLong(NodeLoad.Volume::roomBytes).sum();
        this.largestRoomBytes =
                volumes.stream().mapToLong(NodeLoad.Volume::roomBytes).max().orElse(0);
    }

    boolean isOpen() {
        return state == NodeState.OPEN;
    }

    double load(Measure measure) {
        return load[measure.ordinal()];
    }

    /** Whether a replica fits at all. Space that replicas leave does not count, since it is freed only after their moves. */
    boolean fits(long bytes) {
        return bytes < largestRoomBytes && incomingBytes + bytes < roomBytes;
    }

    /** Whether a replica fits, and leaves the disks at most so full. */
    boolean fitsBelow(long bytes, double percent) {
        return fits(bytes) && usedBytes + incomingBytes + bytes <= totalBytes / 100.0 * percent;
    }

    /** The use of the disks when all moves have ended. */
    double percentAfterwards() {
        return 100.0 * (usedBytes + incomingBytes - outgoingBytes) / Math.max(1, totalBytes);
    }
}
