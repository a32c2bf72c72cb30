package io.barnabas.net.feature.balance.rules;

import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.Move.Reason;
import io.barnabas.net.admin.message.balance.BalanceReport.Obstacle.Kind;
import io.barnabas.net.admin.message.balance.BalanceSettings.Mode;
import io.barnabas.net.admin.message.balance.NodeLoad;
import io.barnabas.net.feature.balance.rules.BalancePlan.Step;
import io.barnabas.net.feature.balance.rules.Placed.Freedom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Plans moves between the volumes of one node, from the fullest to the emptiest. */
final class DiskMoves {

    /** The differences in per cent at which moves begin, and at which they end. */
    private static final int WIDE_GAP = 20;

    private static final int NARROW_GAP = 10;

    /** A replica below this share of the difference is not worth a move. */
    private static final double LEAST_SHARE = 0.001;

    private final ClusterModel layout;
    private final Obstacles obstacles;
    private final int maxPercent;
    private final List<Step> steps = new ArrayList<>();
    private final Set<Placed> taken = new HashSet<>();

    DiskMoves(ClusterModel layout, Obstacles obstacles) {
        this.layout = layout;
        this.obstacles = obstacles;
        this.maxPercent = layout.input.settings().diskMaxPercent();
    }

    List<Step> plan() {
        for (NodeModel host : layout.open) {
            NodeLoad load = layout.input.loads().get(host.id);
            // While replicas come or go, the figures of the volumes are about to change.
            boolean isSettled = host.incomingBytes == 0 && host.outgoingBytes == 0;
            if (load != null && load.volumes().size() > 1 && load.copies().isEmpty() && isSettled) {
                plan(host, load);
            }
        }
        return steps;
    }

    private void plan(NodeModel host, NodeLoad load) {
        List<NodeLoad.Volume> volumes = load.volumes();
        long[] used = volumes.stream().mapToLong(NodeLoad.Volume::usedBytes).toArray();
        Comparator<Integer> byUse = Comparator.comparingDouble(volume -> percent(volumes, used, volume));
        List<NodeLoad.Replica> largestFirst = new ArrayList<>(load.replicas());
        largestFirst.sort(Comparator.comparingLong(replica -> -replica.bytes()));
        boolean hasBegun = layout.input.hasBegun(Reason.DISK_USE);
        while (true) {
            int from = IntStream.range(0, used.length).boxed().max(byUse).orElseThrow();
            int to = IntStream.range(0, used.length).boxed().min(byUse).orElseThrow();
            double gap = percent(volumes, used, from) - percent(volumes, used, to);
            boolean isFull = percent(volumes, used, from) > maxPercent && gap > NodeModel.MARGIN_PERCENT;
            if (!isFull && !(layout.input.pursues(Mode.ALL) && gap > (hasBegun ? NARROW_GAP : WIDE_GAP))) {
                return;
            }
            NodeLoad.Volume target = volumes.get(to);
            double even = gap / 100 / (1.0 / volumes.get(from).totalBytes() + 1.0 / target.totalBytes());
            double room = Math.min(
                    target.totalBytes() / 100.0 * (maxPercent - NodeModel.MARGIN_PERCENT) - used[to],
                    (double) target.roomBytes() - (used[to] - target.usedBytes()));
            Reason reason = isFull ? Reason.DISK_FULL : Reason.DISK_USE;
            // Up to half as much again still leaves the two volumes closer than they were.
            long moved = moveLargest(
                    host, largestFirst, from, target, even * LEAST_SHARE, Math.min(1.5 * even, room), reason);
            if (moved == 0) {
                if (isFull || gap > WIDE_GAP) {
                    obstacles.add(
                            reason,
                            Kind.NOTE,
                            "On node " + host.id + ", " + volumes.get(from).directory() + " remains "
                                    + Math.round(percent(volumes, used, from)) + " % full and " + target.directory()
                                    + " " + Math.round(percent(volumes, used, to))
                                    + " %: the replicas are too large or too small to move, were moved recently,"
                                    + " or were placed manually");
                }
                return;
            }
            used[from] -= moved;
            used[to] += moved;
            hasBegun = true;
        }
    }

    private static double percent(List<NodeLoad.Volume> volumes, long[] used, int volume) {
        return 100.0 * used[volume] / volumes.get(volume).totalBytes();
    }

    /** Plans the move of the largest replica between two sizes; returns its size, or 0 when there is none. */
    private long moveLargest(
            NodeModel host,
            List<NodeLoad.Replica> largestFirst,
            int volume,
            NodeLoad.Volume target,
            double least,
            double most,
            Reason reason) {
        for (NodeLoad.Replica replica : largestFirst) {
            if (replica.volume() != volume || replica.bytes() > most || replica.bytes() <= least) {
                continue;
            }
            Placed partition = layout.partition(replica.partitionId());
            if (partition != null
                    && partition.reason == null
                    && partition.isOn(host)
                    && !replica.hasFailed()
                    && (reason == Reason.DISK_FULL
                            ? layout.mayLeaveFullDisk(partition, host)
                            : partition.allows(Freedom.FREE))
                    && taken.add(partition)) {
                List<Integer> replicas = partition.info.replicas();
                Move move = new Move(
                        partition.id,
                        partition.topic.name(),
                        replicas,
                        replicas,
                        reason,
                        replica.bytes(),
                        Optional.of(new Move.Directory(host.id, target.directory())),
                        Move.State.UNDER_WAY,
                        layout.input.nowMs(),
                        0);
                steps.add(new Step(move, partition.info.members().generation(), host.id, false));
                return replica.bytes();
            }
        }
        return 0;
    }
}
