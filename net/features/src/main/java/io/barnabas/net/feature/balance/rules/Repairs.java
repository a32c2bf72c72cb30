package io.barnabas.net.feature.balance.rules;

import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.Move.Reason;
import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.admin.message.balance.BalanceReport.NodeState;
import io.barnabas.net.admin.message.balance.BalanceReport.Obstacle.Kind;
import io.barnabas.net.admin.message.balance.BalanceSettings.Mode;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.balance.rules.Placed.Freedom;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans the moves that have to happen: off lost and decommissioned nodes, and to the replication factor that was asked for.
 * They also move partitions that an operator has placed, share a rack when no other has a node, and fill a disk beyond
 * {@code balance.disk.max.percent} when no other has room.
 */
final class Repairs {

    static final int INTERNAL_REPLICAS = 3;

    private final ClusterModel layout;
    private final Obstacles obstacles;
    private final Destinations destinations;
    private final boolean heals;

    Repairs(ClusterModel layout, Obstacles obstacles) {
        this.layout = layout;
        this.obstacles = obstacles;
        this.destinations = new Destinations(layout);
        this.heals = layout.input.pursues(Mode.HEAL);
    }

    void plan() {
        layout.partitions.stream()
                .filter(partition -> leaving(partition) != null
                        || factorOf(partition) != partition.hosts.length
                        || isStalled(partition))
                // Large replicas first, while there is the most room and the most choice.
                .sorted(Comparator.comparingLong(partition -> -partition.bytes))
                .toList()
                .forEach(this::repair);
    }

    private @Nullable NodeModel leaving(Placed partition) {
        for (NodeModel host : partition.hosts) {
            if (leaves(host)) {
                return host;
            }
        }
        return null;
    }

    private boolean leaves(NodeModel host) {
        return host.state == NodeState.DECOMMISSIONED || heals && host.state == NodeState.LOST;
    }

    private int factorOf(Placed partition) {
        Integer asked = layout.state().replicationFactors().get(partition.topic.id());
        if (asked != null) {
            return asked;
        }
        int present = partition.hosts.length;
        if (!partition.topic.name().equals(TopicNames.SCHEMAS)) {
            return present;
        }
        int staying = (int) layout.hosts().stream()
                .filter(host -> host.state != NodeState.DECOMMISSIONED)
                .count();
        Move last = layout.state().moves().get(partition.id);
        boolean isChosen = partition.freedom == Freedom.PINNED
                || last != null
                        && last.reason() == Reason.REPLICATION_FACTOR
                        && last.to().size() < last.from().size();
        int grown = heals && !isChosen ? Math.max(present, Math.min(INTERNAL_REPLICAS, layout.open.size())) : present;
        return Math.clamp(staying, 1, grown);
    }

    private void repair(Placed partition) {
        int factor = factorOf(partition);
        NodeModel first = leaving(partition);
        Reason reason = first == null ? Reason.REPLICATION_FACTOR : reasonFor(first);
        if (!partition.allows(Freedom.DEGRADED)) {
            immovable(partition, isStalled(partition) ? goalOfStalled(partition) : reason);
            return;
        }
        while (partition.hosts.length > factor) {
            layout.remove(partition, surplus(partition), reason);
        }
        for (NodeModel from : partition.hosts) {
            if (leaves(from)) {
                NodeModel to = destinations.choose(partition, from, 100);
                if (to == null) {
                    nowhere(partition, reasonFor(from), "cannot be moved off node " + from.id);
                } else {
                    layout.move(partition, from, to, reasonFor(from));
                }
            }
        }
        while (partition.hosts.length < factor) {
            NodeModel to = destinations.choose(partition, null, 100);
            if (to == null) {
                nowhere(partition, Reason.REPLICATION_FACTOR, "cannot get " + factor + " replicas");
                return;
            }
            layout.add(partition, to, Reason.REPLICATION_FACTOR);
        }
    }

    private static Reason reasonFor(NodeModel leaving) {
        return leaving.state == NodeState.DECOMMISSIONED ? Reason.DECOMMISSION : Reason.HEAL;
    }

    /** Returns the replica that is missed least. One that is in sync is never given up for one that is not. */
    private NodeModel surplus(Placed partition) {
        Set<Integer> voters = partition.info.members().voters();
        return Arrays.stream(partition.hosts)
                .max(Comparator.<NodeModel, Boolean>comparing(
                                host -> !voters.contains(host.id) || !layout.works(partition, host))
                        // A node that has just failed is not fenced yet, but no longer reports its disks.
                        .thenComparing(host -> host.volumes.isEmpty())
                        .thenComparing(this::leaves)
                        .thenComparing(host -> partition.inRack(host.rack, host))
                        .thenComparing(host -> host.id != partition.info.leader())
                        .thenComparing(host -> host.load(Measure.REPLICAS)))
                .orElseThrow();
    }

    /** Whether a partition is without a majority until an operator starts a node or recovers it. */
    private boolean isBeyondRepair(Placed partition) {
        // A node that is only away may come back.
        return partition.freedom == Freedom.OFFLINE
                && replicas(partition).noneMatch(host -> host.state == NodeState.AWAY);
    }

    /** Returns the nodes of the old and the new replicas of a partition. */
    private Stream<NodeModel> replicas(Placed partition) {
        return partition.info.replicas().stream().map(layout::host);
    }

    private boolean isStalled(Placed partition) {
        return partition.info.reassignment().isPresent() && isBeyondRepair(partition);
    }

    /** Returns the partitions whose moves have begun, and cannot go on without an operator. */
    Set<UUID> stalled() {
        return layout.partitions.stream()
                .filter(this::isStalled)
                .map(partition -> partition.id)
                .collect(Collectors.toSet());
    }

    /** Returns the goal that a stalled move holds up. */
    private Reason goalOfStalled(Placed partition) {
        if (replicas(partition).anyMatch(host -> host.state == NodeState.DECOMMISSIONED)) {
            return Reason.DECOMMISSION;
        }
        return layout.state().replicationFactors().containsKey(partition.topic.id())
                ? Reason.REPLICATION_FACTOR
                : Reason.HEAL;
    }

    private void immovable(Placed partition, Reason reason) {
        List<Integer> ids = partition.info.replicas().stream()
                .filter(node -> !layout.input.image().isLive(node))
                .sorted()
                .toList();
        if (partition.freedom == Freedom.OFFLINE) {
            obstacles.add(
                    reason,
                    isBeyondRepair(partition) ? Kind.BLOCKED : Kind.WAITING,
                    partition,
                    "cannot move without a leader: "
                            + (ids.isEmpty() ? "too many replicas have stopped" : "nodes " + ids + " are down")
                            + ". Start the nodes that are down, or see 'barnabas partition recover'");
        } else if (partition.info.adding().stream().anyMatch(ids::contains)) {
            obstacles.add(
                    reason,
                    Kind.WAITING,
                    partition,
                    "cannot move until an earlier move finishes, which is waiting for nodes " + ids
                            + ". Start them, or cancel that move with 'barnabas partition move --cancel'");
        } else if (wasGivenUp(partition)) {
            obstacles.add(
                    reason,
                    Kind.WAITING,
                    partition,
                    "could not be moved: the new replica failed, its disk was full, or its node was"
                            + " down. The move is retried within a minute");
        } else {
            obstacles.add(reason, Kind.WAITING, partition, "cannot move until an earlier reassignment finishes");
        }
    }

    private boolean wasGivenUp(Placed partition) {
        Move last = layout.state().moves().get(partition.id);
        return last != null && layout.waitsForRetry(last);
    }

    private void nowhere(Placed partition, Reason reason, String what) {
        List<NodeModel> others = layout.hosts().stream()
                .filter(host -> !partition.isOn(host) && host.state != NodeState.DECOMMISSIONED)
                .toList();
        if (others.stream().anyMatch(NodeModel::isOpen)) {
            obstacles.add(
                    reason,
                    Kind.BLOCKED,
                    partition,
                    what + ": no other node has enough disk space. Add a node or a disk, or delete records");
        } else if (others.isEmpty()) {
            obstacles.add(
                    reason,
                    Kind.BLOCKED,
                    partition,
                    what + ": every other node already has a replica. Add a node with 'barnabas start --join',"
                            + " or lower the replication factor with 'barnabas topic alter " + partition.topic.name()
                            + " --replication-factor N'");
        } else {
            obstacles.add(
                    reason,
                    Kind.BLOCKED,
                    partition,
                    what + ": the nodes without a replica are down, drained or unreachable ("
                            + Words.some(others.stream()
                                    .map(host -> "node " + host.id)
                                    .toList()) + ")");
        }
    }
}
