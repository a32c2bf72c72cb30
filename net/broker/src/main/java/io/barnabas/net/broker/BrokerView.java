package io.barnabas.net.broker;

import io.barnabas.log.PartitionReplica;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.broker.clock.ClusterClock;
import io.barnabas.net.broker.network.rules.NetworkState;
import io.barnabas.net.common.config.NodeSettings;
import java.util.Collection;
import java.util.Optional;
import java.util.UUID;

/** A broker's knowledge of itself and of the cluster. Nothing can be changed through it. */
public interface BrokerView {

    /** This node's {@code node.id}. */
    int nodeId();

    /** The metadata, as far as this node has applied it. */
    MetadataImage image();

    /** The id of the node that leads the metadata quorum, as far as this node knows; negative while it knows none. */
    int quorumLeaderId();

    default boolean leadsQuorum() {
        return quorumLeaderId() == nodeId();
    }

    default Optional<NodeInfo> quorumLeader() {
        return image().node(quorumLeaderId());
    }

    /** The registered nodes, without this one. */
    default Collection<NodeInfo> otherNodes() {
        return image().nodes().values().stream()
                .filter(node -> node.id() != nodeId())
                .toList();
    }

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
    NetworkState network();

    /** The time on which the nodes agree. */
    ClusterClock clock();

    /** The cluster's time, for timestamps. Data expires by {@link ClusterClock#expiryMs}. */
    default long nowMs() {
        return clock().nowMs();
    }

    /** The node settings that handlers need. */
    BrokerSettings settings();

    /** This node's settings with the dynamic ones, which hold the defaults of topics. */
    default NodeSettings nodeSettings() {
        return NodeSettings.of(image(), nodeId(), settings().explicit());
    }
}
