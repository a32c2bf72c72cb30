package io.barnabas.chaos.run;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.ReplicaConditions;
import io.barnabas.net.admin.report.ReplicaCondition;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;

/** Repairs failed replicas in the same way as {@code partition repair}. */
final class ReplicaRepair {

    private final ClusterClient cluster;
    private boolean hasFoundFailures;

    ReplicaRepair(String bootstrap) {
        this.cluster = new ClusterClient(bootstrap);
    }

    /**
     * Finds the failed replicas of a node, and requests their repair.
     *
     * @return whether the node responds and has none
     */
    boolean isDone(int id) {
        try (Admin admin = cluster.admin()) {
            Optional<Node> node = cluster.get(admin.describeCluster().nodes()).stream()
                    .filter(known -> known.id() == id)
                    .findFirst();
            // The map is empty until the node responds.
            Map<TopicPartition, ReplicaCondition> conditions =
                    node.map(known -> ReplicaConditions.all(cluster, known)).orElse(Map.of());
            Set<TopicPartition> failed = conditions.keySet().stream()
                    .filter(replica -> Objects.requireNonNull(conditions.get(replica))
                            .failure()
                            .isPresent())
                    .collect(Collectors.toSet());
            if (failed.isEmpty()) {
                return !conditions.isEmpty();
            }
            hasFoundFailures = true;
            Map<TopicPartitionReplica, String> homes = new HashMap<>();
            cluster.logDirs(admin, id)
                    .forEach((directory, description) -> description.replicaInfos().keySet().stream()
                            .filter(failed::contains)
                            .forEach(replica -> homes.put(
                                    new TopicPartitionReplica(replica.topic(), replica.partition(), id), directory)));
            cluster.get(admin.alterReplicaLogDirs(homes).all());
        } catch (CommandFailedException e) {
            // The cluster is unavailable, or refuses the repair for now.
        }
        return false;
    }

    /** Returns whether any call of {@link #isDone} has found a failed replica. */
    boolean hasFoundFailures() {
        return hasFoundFailures;
    }
}
