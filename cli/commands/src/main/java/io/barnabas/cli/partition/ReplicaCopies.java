package io.barnabas.cli.partition;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.ReplicaConditions;
import io.barnabas.cli.shared.rules.Work;
import io.barnabas.net.admin.report.ReplicaCondition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;

/** Observes replicas that are copied from their leaders, in a move or a repair, with one request to each node. */
final class ReplicaCopies {

    /** The sizes of the partitions come from all nodes, and are therefore read less often. */
    private static final Duration SIZES_EVERY = Duration.ofSeconds(10);

    private record Replica(TopicPartition partition, int node) {}

    private final ClusterClient cluster;
    private final Admin admin;
    /** The size of the largest working replica of each partition. */
    private final Map<TopicPartition, Long> sizes = new HashMap<>();
    /** The bytes that each new replica has; all of them once it is no longer observed. */
    private final Map<Replica, Long> copied = new HashMap<>();

    private long sizesDueNs = System.nanoTime();

    ReplicaCopies(ClusterClient cluster, Admin admin) {
        this.cluster = cluster;
        this.admin = admin;
    }

    /**
     * Asks for the conditions of the copies that are under way. Those of earlier calls that are left out count as complete.
     *
     * @param receivers by partition, the nodes that get a copy
     * @return the conditions by node; a node that is fenced is left out, and one that does not answer has none
     */
    Map<Integer, Map<TopicPartition, ReplicaCondition>> observe(Map<TopicPartition, List<Integer>> receivers) {
        Collection<Node> live = cluster.get(admin.describeCluster().nodes());
        if (System.nanoTime() - sizesDueNs >= 0) {
            readSizes(receivers.keySet(), live);
            sizesDueNs = System.nanoTime() + SIZES_EVERY.toNanos();
        }
        Map<Integer, List<TopicPartition>> byNode = new HashMap<>();
        Map<Replica, Long> before = new HashMap<>(copied);
        copied.replaceAll((_, _) -> Long.MAX_VALUE);
        receivers.forEach((partition, nodes) -> nodes.forEach(node -> {
            byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(partition);
            Replica replica = new Replica(partition, node);
            copied.put(replica, before.getOrDefault(replica, 0L));
        }));
        Map<Integer, Map<TopicPartition, ReplicaCondition>> conditions = new HashMap<>();
        for (Node node : live) {
            List<TopicPartition> partitions = byNode.get(node.id());
            if (partitions != null) {
                Optional<DescribeLogDirsResponseData> response = Optional.ofNullable(
                        ReplicaConditions.ask(cluster, ReplicaCondition.request(partitions), List.of(node))
                                .get(node.id()));
                response.ifPresent(answer ->
                        forEachSize(answer, (partition, size) -> copied.put(new Replica(partition, node.id()), size)));
                conditions.put(node.id(), response.map(ReplicaConditions::in).orElse(Map.of()));
            }
        }
        return conditions;
    }

    private void readSizes(Collection<TopicPartition> partitions, Collection<Node> live) {
        Map<TopicPartition, Long> now = new HashMap<>();
        ReplicaConditions.ask(cluster, ReplicaCondition.request(partitions), live)
                .values()
                .forEach(response -> forEachSize(response, (partition, size) -> now.merge(partition, size, Math::max)));
        sizes.putAll(now);
    }

    /** Passes on the sizes of the replicas that have not failed. */
    private static void forEachSize(DescribeLogDirsResponseData response, BiConsumer<TopicPartition, Long> sizes) {
        response.results().stream()
                .flatMap(directory -> directory.topics().stream())
                .forEach(topic -> {
                    for (DescribeLogDirsPartition replica : topic.partitions()) {
                        ReplicaCondition condition = ReplicaCondition.of(replica);
                        if (!replica.isFutureKey() && condition.failure().isEmpty()) {
                            long inCopy = condition
                                    .copy()
                                    .map(ReplicaCondition.Copy::bytes)
                                    .orElse(0L);
                            sizes.accept(
                                    new TopicPartition(topic.name(), replica.partitionIndex()),
                                    Math.max(replica.partitionSize(), inCopy));
                        }
                    }
                });
    }

    /** Returns the bytes of all copies that were observed. */
    Work work() {
        long done = 0;
        long total = 0;
        for (Map.Entry<Replica, Long> copy : copied.entrySet()) {
            long size = sizes.getOrDefault(copy.getKey().partition(), 0L);
            done += Math.min(copy.getValue(), size);
            total += size;
        }
        return Work.ofBytes(done, total);
    }
}
