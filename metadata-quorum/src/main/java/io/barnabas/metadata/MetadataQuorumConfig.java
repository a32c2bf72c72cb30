package io.barnabas.metadata;

import io.barnabas.metadata.rules.identity.NodeIdentity;
import io.barnabas.metadata.rules.identity.NodeIdentity.MemberState;
import io.barnabas.tasks.TaskRunner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;

/**
 * Configures a node's part in the metadata quorum.
 *
 * @param nodeId this node's {@code node.id}
 * @param voters the metadata Raft addresses (host:port) of the voters of a new cluster, by node id; later they are hints
 * @param address this node's own metadata Raft address
 * @param storage directory of the Raft storage
 * @param raft Ratis settings, transport included; the storage directory is set by the quorum
 * @param parameters Ratis parameters of the transport
 * @param proposalTimeout how long a proposal tries to reach a majority
 * @param nodeTimeout a node without a heartbeat for longer is fenced ({@code broker.session.timeout.ms})
 * @param storageFailed called with the reason when the Raft log can no longer be written; must not block
 * @param peers the other nodes that are known besides {@code voters}
 */
public record MetadataQuorumConfig(
        int nodeId,
        SortedMap<Integer, String> voters,
        String address,
        Path storage,
        RaftProperties raft,
        Parameters parameters,
        Duration proposalTimeout,
        Duration nodeTimeout,
        Consumer<String> storageFailed,
        KnownPeers peers,
        TaskRunner tasks) {

    public MetadataQuorumConfig {
        if (voters.isEmpty()) {
            throw new IllegalArgumentException("a quorum needs at least one voter");
        }
    }

    /** Whether this node votes if the cluster is new. */
    boolean isVoter() {
        return voters.containsKey(nodeId);
    }

    /** Whether this node is the only voter if the cluster is new; see {@link StoredMembership} for later. */
    boolean isOnlyVoter() {
        return isVoter() && voters.size() == 1;
    }

    /** The configured voter with the lowest id, which begins a new cluster. */
    int firstVoter() {
        return voters.firstKey();
    }

    /** Returns this node's identity, with the present state of its admission. */
    NodeIdentity identity(boolean hasLog, MemberState state) {
        return peers.identity(nodeId)
                .with(new NodeIdentity.Quorum(hasLog, state, peers.members().keySet()));
    }
}
