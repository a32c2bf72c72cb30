package io.barnabas.net.feature.balance.rules;

import io.barnabas.metadata.rules.image.Move;
import io.barnabas.net.admin.message.balance.NodeLoad;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** The nodes' figures of the partitions whose moves are under way. */
final class MovingReplicas {

    private final BalanceInput input;
    /** By partition id and node. */
    private final Map<UUID, Map<Integer, NodeLoad.Replica>> replicas = new HashMap<>();

    MovingReplicas(BalanceInput input) {
        this.input = input;
        input.image().balance().moves().values().stream()
                .filter(Move::isUnderWay)
                .forEach(move -> replicas.put(move.partitionId(), new HashMap<>()));
        input.loads().forEach((node, load) -> {
            for (NodeLoad.Replica replica : replicas.isEmpty() ? List.<NodeLoad.Replica>of() : load.replicas()) {
                Map<Integer, NodeLoad.Replica> byNode = replicas.get(replica.partitionId());
                if (byNode != null) {
                    byNode.put(node, replica);
                }
            }
        });
    }

    /** Returns a replica; empty when its node has not reported it. */
    Optional<NodeLoad.Replica> on(int node, UUID partitionId) {
        return Optional.ofNullable(replicas.getOrDefault(partitionId, Map.of()).get(node));
    }

    /** Whether a node is live, and has sent a report with a working disk and without a failure of this replica. */
    boolean isHealthy(int node, UUID partitionId) {
        NodeLoad load = input.loads().get(node);
        return input.image().isLive(node)
                && load != null
                && !load.volumes().isEmpty()
                && on(node, partitionId).filter(NodeLoad.Replica::hasFailed).isEmpty();
    }

    Optional<NodeLoad.Volume> volumeOf(int node, NodeLoad.Replica replica) {
        return replica.volume() < 0
                ? Optional.empty()
                : Optional.of(Objects.requireNonNull(input.loads().get(node))
                        .volumes()
                        .get(replica.volume()));
    }

    Optional<NodeLoad.Copy> copy(int node, UUID partitionId) {
        return Optional.ofNullable(input.loads().get(node)).stream()
                .flatMap(load -> load.copies().stream())
                .filter(copy -> copy.partitionId().equals(partitionId))
                .findFirst();
    }

    /** The bytes that a move has to copy in all, by the present size of its partition. */
    long totalBytes(Move move) {
        long size = replicas.getOrDefault(move.partitionId(), Map.of()).values().stream()
                .mapToLong(NodeLoad.Replica::bytes)
                .max()
                .orElse(0);
        return size * (move.disk().isPresent() ? 1 : move.adding().size());
    }

    long copiedBytes(Move move) {
        long copied = move.disk()
                .map(target -> copy(target.node(), move.partitionId())
                        .map(NodeLoad.Copy::copiedBytes)
                        .orElse(0L))
                .orElseGet(() -> move.adding().stream()
                        .flatMap(node -> on(node, move.partitionId()).stream())
                        .mapToLong(NodeLoad.Replica::bytes)
                        .sum());
        return Math.min(copied, totalBytes(move));
    }
}
