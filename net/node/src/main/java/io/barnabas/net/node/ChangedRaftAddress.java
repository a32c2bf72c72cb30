package io.barnabas.net.node;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.QuorumStatus;
import io.barnabas.net.common.config.HostPort;
import io.barnabas.net.node.settings.NodeConfig;
import java.util.List;
import java.util.Optional;

/**
 * Explains the wait of a voter that starts with another Raft address than the metadata quorum has for it. The other nodes
 * learn the address when this one connects.
 */
final class ChangedRaftAddress {

    private ChangedRaftAddress() {}

    /** Returns the cause and the remedy; empty when nothing suggests that other voters cannot reach the node. */
    static Optional<String> of(NodeConfig config, MetadataQuorum quorum) {
        int node = config.nodeId();
        String configured = config.raft().metadataAddress().toString();
        HostPort listener = config.raft().metadataListener();
        if (!listener.isWildcard() && !listener.overlaps(config.raft().metadataAddress())) {
            return Optional.of("node " + node + " is waiting for a majority of the metadata quorum. It listens on "
                    + listener + ", but advertises its entry in quorum.voters, " + configured
                    + ", to the other nodes; if the node has moved, change that entry too");
        }
        List<Integer> voters = quorum.status().voters().stream()
                .map(QuorumStatus.Member::nodeId)
                .toList();
        return quorum.recordedAddress()
                .filter(recorded -> !recorded.equals(configured) && voters.contains(node) && voters.size() > 1)
                .map(
                        recorded -> "the Raft address of node " + node + " has changed from " + recorded + " to "
                                + configured
                                + ", and the node is waiting for a majority of the voters. If the voters have moved too,"
                                + " put their new addresses into quorum.voters; see docs/operate/nodes.md#change-the-address-of-a-node");
    }
}
