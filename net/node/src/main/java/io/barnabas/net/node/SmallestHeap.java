package io.barnabas.net.node;

import io.barnabas.metadata.StateBudget;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.Nothing;
import io.barnabas.net.broker.Broker;
import io.barnabas.tasks.Task;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the stored entries to what the node with the smallest heap can hold. Heaps follow the machines, so they may differ. Each
 * node is asked until it has answered since its start, and counts until it is removed from the cluster.
 */
final class SmallestHeap {

    private static final Logger LOG = LoggerFactory.getLogger(SmallestHeap.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Broker broker;
    private final StateBudget budget;
    private final Map<Integer, Heap> heaps = new ConcurrentHashMap<>();

    private long applied;

    private record Heap(long nodeEpoch, long bytes) {}

    SmallestHeap(Broker broker, StateBudget budget) {
        this.broker = broker;
        this.budget = budget;
        this.applied = budget.heapBytes();
    }

    Task task() {
        return new Task("comparing the heaps of the nodes", INTERVAL, () -> {
            var _ = compare();
        });
    }

    /** Completes when the nodes have answered or failed to. A node of an earlier release does not know the request. */
    CompletableFuture<Void> compare() {
        Map<Integer, NodeInfo> nodes = broker.image().nodes();
        heaps.keySet().retainAll(nodes.keySet());
        apply();
        return CompletableFuture.allOf(nodes.values().stream()
                .filter(node -> node.id() != broker.nodeId() && !node.fenced() && !isKnown(node))
                .map(this::ask)
                .toArray(CompletableFuture[]::new));
    }

    private boolean isKnown(NodeInfo node) {
        Heap known = heaps.get(node.id());
        return known != null && known.nodeEpoch() == node.epoch();
    }

    private CompletableFuture<Void> ask(NodeInfo node) {
        return broker.peers()
                .ask(node, AdminApis.HEAP_FOR_ENTRIES, Nothing.INSTANCE, INTERVAL)
                .thenAccept(bytes -> {
                    heaps.put(node.id(), new Heap(node.epoch(), bytes));
                    apply();
                })
                .exceptionally(_ -> null);
    }

    private synchronized void apply() {
        Optional<Map.Entry<Integer, Heap>> smaller = heaps.entrySet().stream()
                .filter(heap -> heap.getValue().bytes() < budget.heapBytes())
                .min(Comparator.comparingLong(heap -> heap.getValue().bytes()));
        long bytes = smaller.map(heap -> heap.getValue().bytes()).orElse(budget.heapBytes());
        if (bytes != applied) {
            applied = bytes;
            budget.limitTo(bytes);
            LOG.info(
                    "the limits on stored entries follow the smallest heap, on node {}; {} MB of it count for them",
                    smaller.map(Map.Entry::getKey).orElse(broker.nodeId()),
                    bytes >> 20);
        }
    }
}
