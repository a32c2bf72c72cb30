package io.barnabas.log;

import io.barnabas.log.replication.rules.Members;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.replication.rules.Truncation;
import io.barnabas.log.rules.LogConfig;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;

/**
 * A partition as the metadata wants it, for this node's replica.
 *
 * @param partitionId the same on every node
 * @param topic the topic's name
 * @param partition the partition's number
 * @param peers the nodes with a replica, this one included; the first is the preferred leader
 * @param members the replicas that vote and whose copies count, and the learners
 * @param firstLeader the node that leads a new partition without an election; empty once there was one
 * @param epoch every leader elected from now on has an epoch above this one
 * @param config the log's settings, with a {@code min.insync.replicas} that these replicas can meet
 * @param truncations the truncations of committed records that a replica may have missed
 */
public record PartitionSpec(
        UUID partitionId,
        String topic,
        int partition,
        List<Peer> peers,
        Members members,
        OptionalInt firstLeader,
        int epoch,
        LogConfig config,
        List<Truncation> truncations) {

    public PartitionSpec {
        peers = List.copyOf(peers);
        truncations = List.copyOf(truncations);
    }

    /** A partition that was never truncated. */
    public PartitionSpec(
            UUID partitionId,
            String topic,
            int partition,
            List<Peer> peers,
            Members members,
            OptionalInt firstLeader,
            int epoch,
            LogConfig config) {
        this(partitionId, topic, partition, peers, members, firstLeader, epoch, config, List.of());
    }

    /** A node with a replica, and the host:port at which its replicas are reached. */
    public record Peer(int nodeId, String address) {}

    /**
     * The id of a node's replica, the newest if there are several, since the others are lost. Empty when the node has none.
     */
    public Optional<ReplicaId> replicaOn(int node) {
        return members.all().stream()
                .filter(replica -> replica.node() == node)
                .max(Comparator.comparingLong(ReplicaId::incarnation));
    }
}
