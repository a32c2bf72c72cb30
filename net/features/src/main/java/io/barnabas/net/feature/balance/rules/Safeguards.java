package io.barnabas.net.feature.balance.rules;

import io.barnabas.metadata.rules.image.Move.Reason;
import io.barnabas.net.admin.message.balance.BalanceReport.Obstacle.Kind;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.balance.rules.Placed.Freedom;
import java.util.Comparator;
import java.util.List;

/** Plans the moves that prevent an outage: off disks that fill up, and out of racks that have too many replicas. */
final class Safeguards {

    private final ClusterModel layout;
    private final Obstacles obstacles;
    private final Destinations destinations;
    private final int maxPercent;

    Safeguards(ClusterModel layout, Obstacles obstacles) {
        this.layout = layout;
        this.obstacles = obstacles;
        this.destinations = new Destinations(layout);
        this.maxPercent = layout.input.settings().diskMaxPercent();
    }

    void relieveFullDisks() {
        int aim = maxPercent - NodeModel.MARGIN_PERCENT;
        int limit = layout.input.hasBegun(Reason.DISK_FULL) ? aim : maxPercent;
        for (NodeModel host : layout.open) {
            if (host.percentAfterwards() > limit) {
                relieve(host, aim);
            }
        }
    }

    private void relieve(NodeModel host, int aim) {
        List<Placed> largestFirst = host.held.stream()
                .filter(partition -> partition.bytes > 0)
                .sorted(Comparator.comparingLong(partition -> -partition.bytes))
                .toList();
        boolean isAnyMovable = false;
        for (Placed partition : largestFirst) {
            if (host.percentAfterwards() > aim && partition.isOn(host) && layout.mayLeaveFullDisk(partition, host)) {
                isAnyMovable = true;
                NodeModel to = destinations.choose(partition, host, aim);
                if (to != null && partition.keepsRacks(host, to)) {
                    layout.move(partition, host, to, Reason.DISK_FULL);
                }
            }
        }
        // A disk that other programs have filled is not the balancer's to explain.
        if (host.percentAfterwards() > maxPercent && host.load(Measure.BYTES) > host.totalBytes / 100.0) {
            obstacles.add(
                    Reason.DISK_FULL,
                    Kind.BLOCKED,
                    "The disks of node " + host.id + " remain " + Math.round(host.percentAfterwards()) + " % full, and "
                            + (isAnyMovable
                                    ? "no eligible node has enough disk space for its replicas ("
                                            + Words.size(Math.round(host.load(Measure.BYTES)))
                                            + "). Add a node or a disk, or delete records"
                                    : "its partitions were placed manually, are moving, or have replicas"
                                            + " out of sync on other nodes"));
        }
    }

    void spreadOverRacks() {
        for (Placed partition : layout.partitions) {
            for (int i = partition.hosts.length - 1; i >= 0; i--) {
                NodeModel from = partition.hosts[i];
                if (from.isOpen() && partition.inRack(from.rack, from) > 0) {
                    separate(partition, from);
                }
            }
        }
    }

    private void separate(Placed partition, NodeModel from) {
        int together = partition.inRack(from.rack, from);
        if (!hasBetterRack(partition, from, together)) {
            return;
        }
        NodeModel to = partition.allows(Freedom.FITTED)
                ? destinations.choose(partition, from, layout.limitOfReceivers(from))
                : null;
        if (to != null && partition.inRack(to.rack, from) < together) {
            layout.move(partition, from, to, Reason.RACKS);
        } else if (isLastInRack(partition, from)) {
            obstacles.add(
                    Reason.RACKS,
                    partition.allows(Freedom.PINNED) ? Kind.NOTE : Kind.WAITING,
                    partition,
                    "cannot be spread over more racks: "
                            + (partition.allows(Freedom.FITTED)
                                    ? "no node in those racks has enough disk space"
                                    : partition.freedom == Freedom.PINNED
                                            ? "the replicas were placed manually (balance.manual.hold.ms)"
                                            : "replicas are moving or out of sync"));
        }
    }

    private boolean hasBetterRack(Placed partition, NodeModel from, int together) {
        for (NodeModel host : layout.open) {
            if (partition.inRack(host.rack, from) < together && !partition.isOn(host)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a replica is the last in the list of those in its rack, so that a partition is named once for a rack. */
    private static boolean isLastInRack(Placed partition, NodeModel host) {
        for (int i = Placed.indexIn(partition.hosts, host) + 1; i < partition.hosts.length; i++) {
            if (partition.hosts[i].rack == host.rack) {
                return false;
            }
        }
        return true;
    }
}
