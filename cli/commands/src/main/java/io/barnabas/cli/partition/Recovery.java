package io.barnabas.cli.partition;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.net.admin.health.rules.PartitionHealth;
import io.barnabas.net.admin.health.rules.ReplicaHealth;
import io.barnabas.net.admin.report.ReplicaChoice;
import io.barnabas.net.admin.report.ReplicaCondition;
import io.barnabas.net.admin.report.ReplicaRemains;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.common.rules.SurvivorRule;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** The requests of a recovery: asks the nodes what their replicas still hold, and has one replica continue alone. */
final class Recovery {

    /** A node reads the whole logs of its failed replicas before it answers. */
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(30);

    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(40);

    private final ClusterClient cluster;
    private final Admin admin;
    private final Map<Integer, Node> live;

    Recovery(ClusterClient cluster, Admin admin) {
        this.cluster = cluster;
        this.admin = admin;
        this.live = cluster.get(admin.describeCluster().nodes()).stream()
                .collect(Collectors.toMap(Node::id, Function.identity()));
    }

    /** The nodes that are not fenced. */
    Set<Integer> liveNodes() {
        return live.keySet();
    }

    /** Returns the partitions with what is left of their replicas. */
    List<OfflinePartition> survey(List<PartitionHealth> partitions) {
        Map<TopicPartition, Map<Integer, ReplicaRemains>> remains = new HashMap<>();
        live.forEach((id, node) -> {
            List<TopicPartition> there = partitions.stream()
                    .filter(partition -> partition.replicas().stream().anyMatch(replica -> replica.node() == id))
                    .map(Availability::id)
                    .toList();
            if (!there.isEmpty()) {
                remainsOn(node, there)
                        .forEach((partition, replica) -> remains.computeIfAbsent(partition, none -> new HashMap<>())
                                .put(id, replica));
            }
        });
        Map<TopicPartition, PartitionReassignment> moves =
                cluster.get(admin.listPartitionReassignments().reassignments());
        return partitions.stream()
                .map(partition -> {
                    TopicPartition id = Availability.id(partition);
                    List<Integer> leaving = Optional.ofNullable(moves.get(id))
                            .map(PartitionReassignment::removingReplicas)
                            .orElse(List.of());
                    return new OfflinePartition(
                            partition,
                            new SurvivorRule(remains.getOrDefault(id, Map.of())),
                            partition.replicas().stream()
                                    .map(ReplicaHealth::node)
                                    .filter(node -> !leaving.contains(node))
                                    .toList());
                })
                .toList();
    }

    /** Returns for each topic the most replicas that one of its partitions has, or will have after its move. */
    Map<String, Integer> replicationFactors(Set<String> topics) {
        Map<TopicPartition, PartitionReassignment> moves =
                cluster.get(admin.listPartitionReassignments().reassignments());
        Map<String, Integer> factors = new HashMap<>();
        cluster.get(admin.describeTopics(topics).allTopicNames()).forEach((topic, description) -> {
            for (TopicPartitionInfo partition : description.partitions()) {
                PartitionReassignment move = moves.get(new TopicPartition(topic, partition.partition()));
                int leaving = move == null ? 0 : move.removingReplicas().size();
                factors.merge(topic, partition.replicas().size() - leaving, Math::max);
            }
        });
        return factors;
    }

    private Map<TopicPartition, ReplicaRemains> remainsOn(Node node, List<TopicPartition> partitions) {
        try (KafkaConnection connection = cluster.connect(node, READ_TIMEOUT)) {
            return ReplicaRemains.in(connection.call(
                    ApiKeys.DESCRIBE_LOG_DIRS,
                    ReplicaCondition.FIRST_VERSION,
                    ReplicaRemains.request(partitions),
                    DescribeLogDirsResponseData.class));
        } catch (IOException e) {
            throw new CommandFailedException(
                    "node " + node.id() + " did not report the state of its replicas (" + Failures.line(e)
                            + "), and they may have the most records. Nothing was changed; try again",
                    e);
        }
    }

    /** Has a partition continue with one node's replica; returns the reason when that is refused. */
    Optional<String> elect(OfflinePartition partition, int node) {
        try (KafkaConnection connection = cluster.connect(Objects.requireNonNull(live.get(node)), ELECTION_TIMEOUT)) {
            return ReplicaChoice.refusal(connection.call(
                    ApiKeys.ELECT_LEADERS,
                    ReplicaChoice.FIRST_VERSION,
                    ReplicaChoice.request(partition.id(), node),
                    ElectLeadersResponseData.class));
        } catch (IOException e) {
            return Optional.of(
                    "node " + node + " did not answer, so the outcome is unknown; run the same command again");
        }
    }
}
