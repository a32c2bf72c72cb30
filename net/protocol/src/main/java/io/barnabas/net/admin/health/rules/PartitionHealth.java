package io.barnabas.net.admin.health.rules;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import java.util.List;

/**
 * The state of one partition.
 *
 * @param leader the node whose replica leads, even if it cannot commit; -1 when no replica has said that it leads
 * @param inSync the replicas that are in the ISR, work, and answer the leader
 * @param underReplicated whether the partition is online with fewer such replicas than its replication factor
 */
public record PartitionHealth(
        String topic,
        int partition,
        State state,
        Cause cause,
        int leader,
        List<Integer> inSync,
        boolean underReplicated,
        List<ReplicaHealth> replicas) {

    /** Whether a partition can commit. */
    public enum State {
        ONLINE,
        OFFLINE,
        /** The answer depends on a node that does not answer. */
        @JsonEnumDefaultValue
        UNKNOWN
    }

    /** Returns the name that commands take, such as {@code orders:0}. */
    public String name() {
        return topic + ":" + partition;
    }

    /** Returns the nodes whose replicas are in a state. */
    public List<Integer> nodes(ReplicaHealth.State wanted) {
        return replicas.stream()
                .filter(replica -> replica.state() == wanted)
                .map(ReplicaHealth::node)
                .toList();
    }
}
