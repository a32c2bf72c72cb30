package io.barnabas.cli.partition;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.cli.shared.ReplicaConditions;
import io.barnabas.net.admin.report.ReplicaCondition;
import io.barnabas.net.common.text.Words;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.TopicPartitionReplica;

/** The requests about the replicas of one node, which {@code repair} and {@code move-dir} share. */
record NodeReplicas(ClusterClient cluster, Admin admin, int node) {

    void requireLive() {
        if (live().isEmpty()) {
            throw new CommandFailedException("node " + node + " is not live; start it first");
        }
    }

    private List<Node> live() {
        return cluster.get(admin.describeCluster().nodes()).stream()
                .filter(known -> known.id() == node)
                .toList();
    }

    /** Returns the named partitions that have a replica on the node; fails when none has. */
    List<TopicPartition> requireHeld(PartitionRef wanted) {
        List<TopicPartition> named = wanted.expand(cluster, admin);
        List<TopicPartition> held = named.stream().filter(held(named)::contains).toList();
        if (held.isEmpty()) {
            throw new CommandFailedException("node " + node + " has no replica of " + wanted);
        }
        return held;
    }

    /** Returns those of some partitions that have a replica on the node. */
    Set<TopicPartition> held(Collection<TopicPartition> among) {
        return having(among, TopicPartitionInfo::replicas);
    }

    /** Returns those of some partitions that have the node in their ISR. */
    Set<TopicPartition> inSync(Collection<TopicPartition> among) {
        return having(among, TopicPartitionInfo::isr);
    }

    private Set<TopicPartition> having(
            Collection<TopicPartition> among, Function<TopicPartitionInfo, List<Node>> members) {
        return among.stream()
                .map(TopicPartition::topic)
                .distinct()
                .flatMap(topic -> cluster.topic(admin, topic).partitions().stream()
                        .filter(known -> members.apply(known).stream().anyMatch(member -> member.id() == node))
                        .map(known -> new TopicPartition(topic, known.partition())))
                .filter(Set.copyOf(among)::contains)
                .collect(Collectors.toSet());
    }

    /** Returns the conditions of those replicas that the node has; empty when it is fenced or does not answer. */
    Optional<Map<TopicPartition, ReplicaCondition>> conditions(Collection<TopicPartition> partitions) {
        return ReplicaConditions.ask(cluster, ReplicaCondition.request(partitions), live()).values().stream()
                .map(ReplicaConditions::in)
                .findFirst();
    }

    Map<String, LogDirDescription> directories() {
        return cluster.logDirs(admin, node);
    }

    /**
     * Tells the node in which directory to keep replicas. It deletes a failed replica and copies it anew, and it verifies one
     * that is in that directory already.
     */
    Map<TopicPartition, KafkaFuture<Void>> place(
            Collection<TopicPartition> partitions, Function<TopicPartition, String> directory) {
        Map<TopicPartitionReplica, String> targets = new HashMap<>();
        partitions.forEach(partition -> targets.put(
                new TopicPartitionReplica(partition.topic(), partition.partition(), node), directory.apply(partition)));
        Map<TopicPartition, KafkaFuture<Void>> answers = new HashMap<>();
        admin.alterReplicaLogDirs(targets)
                .values()
                .forEach((replica, answer) ->
                        answers.put(new TopicPartition(replica.topic(), replica.partition()), answer));
        return answers;
    }

    /** Returns the sentence about the deletion of failed replicas; none without any. */
    List<String> deletionOf(Collection<TopicPartition> failed) {
        return failed.isEmpty()
                ? List.of()
                : List.of("This deletes the files of the failed " + Words.thing(failed.size(), "replica") + " of "
                        + PartitionRef.names(failed) + " on node " + node
                        + ", and copies the records from the leader.");
    }
}
