package io.barnabas.net.broker;

import io.barnabas.log.PartitionReplica;
import io.barnabas.net.broker.offsets.OffsetsView;
import java.util.Optional;
import java.util.UUID;

/** A broker that can also read and write the records of its replicas. */
public interface ReplicaAccess extends PeerAccess {

    /** This node's replica of a partition, if it has one. */
    Optional<PartitionReplica> replica(UUID topicId, int partition);

    /** The memory for the records that this node reads and writes itself. */
    RecordMemory recordMemory();

    /** The view that serves {@code __consumer_offsets}; empty for a broker without a group store. */
    Optional<OffsetsView> offsetsView();
}
