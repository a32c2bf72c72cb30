package io.barnabas.metadata.rules.image;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/**
 * Assigns coordinators to the group shards, and moves as few shards as possible. A shard whose node is gone goes to the
 * live node with the fewest shards; then shards move only until no node has two more than another.
 */
public final class CoordinatorPlacement {

    /** The coordinators of a cluster without live nodes: no shard has one. */
    public static final PVector<Coordinator> NOBODY =
            TreePVector.from(Collections.nCopies(GroupShards.COUNT, new Coordinator(Coordinator.NONE, -1)));

    private CoordinatorPlacement() {}

    /**
     * Returns the coordinators, chosen among the nodes that are not fenced, with equal shares.
     *
     * @param present the coordinators so far, by shard
     * @param index the epoch of each changed coordinator
     */
    public static PVector<Coordinator> place(Collection<NodeInfo> nodes, PVector<Coordinator> present, long index) {
        return balance(live(nodes), replaceLost(nodes, present, index), index);
    }

    /** Returns the coordinators after the shards of fenced and unknown nodes have moved. */
    public static PVector<Coordinator> replaceLost(
            Collection<NodeInfo> nodes, PVector<Coordinator> present, long index) {
        Map<Integer, Integer> loads = loads(live(nodes), present);
        PVector<Coordinator> next = present;
        for (int shard = 0; shard < present.size(); shard++) {
            int owner = present.get(shard).nodeId();
            if (!loads.containsKey(owner) && !(loads.isEmpty() && owner == Coordinator.NONE)) {
                next = next.with(shard, new Coordinator(takeOne(loads), index));
            }
        }
        return next;
    }

    /** Returns the coordinators after some nodes have shared their shards equally. Other nodes keep theirs. */
    public static PVector<Coordinator> balance(Collection<Integer> nodes, PVector<Coordinator> present, long index) {
        Map<Integer, Integer> loads = loads(nodes, present);
        PVector<Coordinator> next = present;
        while (!loads.isEmpty() && Collections.max(loads.values()) - Collections.min(loads.values()) > 1) {
            int most = Collections.max(loads.values());
            int shard = next.size() - 1;
            while (loads.getOrDefault(next.get(shard).nodeId(), 0) < most) {
                shard--;
            }
            loads.merge(next.get(shard).nodeId(), -1, Integer::sum);
            next = next.with(shard, new Coordinator(takeOne(loads), index));
        }
        return next;
    }

    private static List<Integer> live(Collection<NodeInfo> nodes) {
        return nodes.stream().filter(node -> !node.fenced()).map(NodeInfo::id).toList();
    }

    private static Map<Integer, Integer> loads(Collection<Integer> nodes, List<Coordinator> coordinators) {
        Map<Integer, Integer> loads = new TreeMap<>();
        nodes.forEach(node -> loads.put(node, 0));
        coordinators.forEach(coordinator -> loads.computeIfPresent(coordinator.nodeId(), (id, load) -> load + 1));
        return loads;
    }

    /**
     * Returns the live node with the fewest shards, of equals the one with the lowest id, and counts one more shard for
     * it.
     */
    private static int takeOne(Map<Integer, Integer> loads) {
        int node = loads.entrySet().stream()
                .min(Comparator.<Map.Entry<Integer, Integer>>comparingInt(Map.Entry::getValue)
                        .thenComparingInt(Map.Entry::getKey))
                .map(Map.Entry::getKey)
                .orElse(Coordinator.NONE);
        loads.computeIfPresent(node, (id, load) -> load + 1);
        return node;
    }

    /** Returns the same coordinators, with a new epoch for the chosen shards of the node. */
    public static PVector<Coordinator> renew(
            PVector<Coordinator> present, int nodeId, IntPredicate chosen, long index) {
        PVector<Coordinator> next = present;
        for (int shard = 0; shard < present.size(); shard++) {
            if (present.get(shard).nodeId() == nodeId && chosen.test(shard)) {
                next = next.with(shard, new Coordinator(nodeId, index));
            }
        }
        return next;
    }
}
