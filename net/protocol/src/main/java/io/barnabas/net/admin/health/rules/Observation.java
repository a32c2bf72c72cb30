package io.barnabas.net.admin.health.rules;

import io.barnabas.net.admin.report.StorageReport;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * The state of a cluster at one moment: its layout, the answers of its nodes, and the resulting state of each partition.
 *
 * @param reports the answers by node; a node that is fenced or has not answered has none
 * @param partitions all partitions, in the order of the layout
 * @param inTransition the partitions whose state may last only for a moment, such as that of an election
 */
public record Observation(
        ClusterLayout layout,
        Map<Integer, NodeReport> reports,
        StorageReport storage,
        Map<TopicPartition, PartitionHealth> partitions,
        Set<TopicPartition> inTransition) {

    /** Decides the state of every partition. */
    public static Observation of(ClusterLayout layout, Map<Integer, NodeReport> reports, StorageReport storage) {
        Map<TopicPartition, PartitionHealth> partitions = new LinkedHashMap<>();
        Set<TopicPartition> inTransition = new HashSet<>();
        for (ClusterLayout.Topic topic : layout.topics()) {
            for (ClusterLayout.Partition partition : topic.partitions()) {
                TopicPartition id = new TopicPartition(topic.name(), partition.number());
                PartitionRule rule = new PartitionRule(topic, partition, layout.fenced(), reports);
                partitions.put(id, rule.health());
                if (rule.isInTransition()) {
                    inTransition.add(id);
                }
            }
        }
        return new Observation(layout, reports, storage, partitions, inTransition);
    }

    /**
     * Combines this observation with one made just before. A partition stays in transition only if it was in both; while
     * thousands of leaders change, each look finds other partitions between two of them.
     */
    public Observation after(Observation earlier) {
        Map<TopicPartition, PartitionHealth> combined = new LinkedHashMap<>(partitions);
        Set<TopicPartition> still = new HashSet<>();
        for (TopicPartition id : inTransition) {
            PartitionHealth before = earlier.partitions.get(id);
            if (before == null || earlier.inTransition.contains(id)) {
                still.add(id);
            } else {
                combined.put(id, before);
            }
        }
        return new Observation(layout, reports, storage, combined, still);
    }

    /**
     * Returns the part that a user may see who may not describe the cluster: the nodes, and the partitions of some topics.
     * Paths, the remote storage and the voters are left out.
     */
    public Observation restrictedTo(Predicate<String> mayDescribe) {
        List<ClusterLayout.Topic> topics = layout.topics().stream()
                .filter(topic -> mayDescribe.test(topic.name()))
                .toList();
        Set<String> names = topics.stream().map(ClusterLayout.Topic::name).collect(Collectors.toSet());
        Map<TopicPartition, PartitionHealth> visible = new LinkedHashMap<>();
        partitions.forEach((id, health) -> {
            if (names.contains(id.topic())) {
                visible.put(id, withoutFailures(health));
            }
        });
        return new Observation(
                new ClusterLayout(
                        layout.nodes(),
                        layout.fenced(),
                        layout.decommissioned(),
                        Set.of(),
                        layout.hasQuorum(),
                        layout.balancing(),
                        topics),
                reports.keySet().stream()
                        .collect(Collectors.toMap(node -> node, node -> new NodeReport(List.of(), Map.of()))),
                StorageReport.of(Map.of()),
                visible,
                Set.of());
    }

    private static PartitionHealth withoutFailures(PartitionHealth health) {
        return new PartitionHealth(
                health.topic(),
                health.partition(),
                health.state(),
                health.cause(),
                health.leader(),
                health.inSync(),
                health.underReplicated(),
                health.replicas().stream()
                        .map(replica -> new ReplicaHealth(
                                replica.node(), replica.state(), replica.voter(), null, replica.outOfSpace()))
                        .toList());
    }
}
