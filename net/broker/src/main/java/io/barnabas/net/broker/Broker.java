package io.barnabas.net.broker;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.StateBudget;
import io.barnabas.metadata.group.GroupCoordinator;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.broker.clock.ClusterClock;
import io.barnabas.net.broker.events.EventLog;
import io.barnabas.net.broker.network.rules.NetworkState;
import io.barnabas.net.broker.offsets.OffsetsView;
import io.barnabas.net.common.config.NodeSettings;
import io.barnabas.tasks.TaskRunner;
import java.util.Collection;
import java.util.Optional;
import java.util.UUID;

/**
 * The parts of this node that every handler and feature may use. A part that only some need is passed to their constructors.
 */
public interface Broker {

    /** This node's {@code node.id}. */
    int nodeId();

    /** The metadata quorum, which has the authoritative state of the cluster. */
    MetadataQuorum quorum();

    /** Whether this node leads the metadata quorum, as far as it knows. */
    default boolean leadsQuorum() {
        return quorum().status().leader() == nodeId();
    }

    /** The node that leads the metadata quorum; empty while this node knows none. */
    default Optional<NodeInfo> quorumLeader() {
        return quorum().image().node(quorum().status().leader());
    }

    /** The registered nodes, without this one. */
    default Collection<NodeInfo> otherNodes() {
        return quorum().image().nodes().values().stream()
                .filter(node -> node.id() != nodeId())
                .toList();
    }

    /** The history of the cluster, as far as this node knows it. */
    default EventLog events() {
        return new EventLog(nodeId(), this::nowMs);
    }

    /** The groups and transactions that this node coordinates. */
    GroupCoordinator groups();

    /** Access to the coordinators of all transactions, on this node and others. */
    Transactions transactions();

    /** Sends requests to other nodes. */
    Peers peers();

    /** Counters of the records that clients write to and read from this node. */
    TopicTraffic traffic();

    /** The memory for the records that this node reads and writes itself. */
    RecordMemory recordMemory();

    /** The replicas that this node runs. */
    PartitionHost partitions();

    /** This node's replica of a partition, if it has one. */
    Optional<PartitionReplica> replica(UUID topicId, int partition);

    /**
     * The newest known leader of a partition: the local replica's view when its term is above that of the metadata image.
     * That spares a client the time until the metadata quorum has learned of an election.
     */
    PartitionReplica.Leadership leaderOf(UUID topicId, int partition);

    /**
     * Whether this node has known no leader of the metadata quorum for longer than an election takes, cannot reach it, or has fenced itself. Its view of the
     * cluster is then old, and most likely another node knows better.
     */
    boolean isCutOff();

    /** The state of the network between the nodes. */
    default NetworkState network() {
        return NetworkState.UNKNOWN;
    }

    /** The view that serves {@code __consumer_offsets}; empty for a broker without a group store. */
    default Optional<OffsetsView> offsetsView() {
        return Optional.empty();
    }

    /** Runs this node's periodic tasks. */
    default TaskRunner tasks() {
        return new TaskRunner();
    }

    /** The time on which the nodes agree. */
    default ClusterClock clock() {
        ClusterClock alone = new ClusterClock();
        alone.resize(1, 1);
        return alone;
    }

    /** The cluster's time, for timestamps. Data expires by {@link ClusterClock#expiryMs}. */
    default long nowMs() {
        return clock().nowMs();
    }

    /** The limits on the state that clients accumulate. */
    default StateBudget budget() {
        return new StateBudget(Runtime.getRuntime().maxMemory(), quorum()::image);
    }

    /** The node settings that handlers need. */
    BrokerSettings settings();

    /** This node's settings with the dynamic ones, which hold the defaults of topics. */
    default NodeSettings nodeSettings() {
        return NodeSettings.of(quorum().image(), nodeId(), settings().explicit());
    }
}
