package io.barnabas.net.broker;

import io.barnabas.log.replication.PartitionHost;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.StateBudget;
import io.barnabas.metadata.group.GroupCoordinator;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.broker.events.EventLog;
import io.barnabas.tasks.TaskRunner;

/**
 * The parts of this node that its own handlers use. In a feature, only the {@code Feature} class takes it. The other classes take
 * the narrowest of {@link BrokerView}, {@link PeerAccess} and {@link ReplicaAccess}, and each further part by itself.
 */
public interface Broker extends ReplicaAccess {

    /** The metadata quorum, which has the authoritative state of the cluster. */
    MetadataQuorum quorum();

    @Override
    default MetadataImage image() {
        return quorum().image();
    }

    @Override
    default int quorumLeaderId() {
        return quorum().status().leader();
    }

    /** The history of the cluster, as far as this node knows it. */
    EventLog events();

    /** The groups and transactions that this node coordinates. */
    GroupCoordinator groups();

    /** Access to the coordinators of all transactions, on this node and others. */
    Transactions transactions();

    /** Counters of the records that clients write to and read from this node. */
    TopicTraffic traffic();

    /** The replicas that this node runs. */
    PartitionHost partitions();

    /** Runs this node's periodic tasks. */
    TaskRunner tasks();

    /** The limits on the state that clients accumulate. */
    StateBudget budget();
}
