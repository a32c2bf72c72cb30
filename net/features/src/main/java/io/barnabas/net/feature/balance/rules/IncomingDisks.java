package io.barnabas.net.feature.balance.rules;

import io.barnabas.metadata.rules.image.Move;
import io.barnabas.net.admin.message.balance.NodeLoad;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Chooses the disks for the new replicas of moves. A node does not know the size of a new replica, and takes the log directory
 * with the fewest replicas, which is often one that replicas have left because it is nearly full.
 */
public final class IncomingDisks {

    private IncomingDisks() {}

    /** Returns the moves by the directories for their new replicas. A node whose disks all have room chooses by itself. */
    public static Map<Move.Directory, List<Move>> choose(BalanceInput input, List<Move> moves) {
        Map<Integer, List<Move>> byNode = new HashMap<>();
        for (Move move : moves) {
            move.adding()
                    .forEach(node ->
                            byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(move));
        }
        int mostPercent = input.settings().diskMaxPercent() - NodeModel.MARGIN_PERCENT;
        Map<Move.Directory, List<Move>> chosen = new LinkedHashMap<>();
        input.loads().forEach((node, load) -> {
            List<Move> incoming = byNode.getOrDefault(node, List.of());
            long bytes = incoming.stream().mapToLong(Move::bytes).sum();
            List<NodeLoad.Volume> volumes = load.volumes();
            if (volumes.size() < 2 || volumes.stream().allMatch(volume -> takes(volume, bytes, mostPercent))) {
                return;
            }
            long[] room = volumes.stream().mapToLong(NodeLoad.Volume::roomBytes).toArray();
            for (Move move : incoming) {
                int roomiest = IntStream.range(0, room.length)
                        .boxed()
                        .max(Comparator.comparingLong(volume -> room[volume]))
                        .orElseThrow();
                room[roomiest] -= move.bytes() / move.adding().size();
                chosen.computeIfAbsent(
                                new Move.Directory(node, volumes.get(roomiest).directory()), _ -> new ArrayList<>())
                        .add(move);
            }
        });
        return chosen;
    }

    private static boolean takes(NodeLoad.Volume volume, long bytes, int mostPercent) {
        return bytes < volume.roomBytes() && volume.usedBytes() + bytes <= volume.totalBytes() / 100.0 * mostPercent;
    }
}
