package io.barnabas.metadata;

import io.barnabas.metadata.rules.identity.NodeIdentity;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** The knowledge of other nodes that a node has outside its Raft storage, and so still has when that is lost. */
public interface KnownPeers {

    /** For a node that knows only its configured voters. */
    KnownPeers NONE = new KnownPeers() {
        @Override
        public Map<Integer, String> members() {
            return Map.of();
        }

        @Override
        public Optional<String> obstacleToFounding() {
            return Optional.empty();
        }
    };

    /** The Raft addresses of the other members that this node has been connected to or has heard of, by node id. */
    Map<Integer, String> members();

    /** Returns why the only configured voter must not found a cluster now; empty when nothing speaks against it. */
    Optional<String> obstacleToFounding();

    /** Returns this node's identity as it was read at the start. */
    default NodeIdentity identity(int nodeId) {
        return NodeIdentity.formatted(nodeId, false);
    }

    /** Notes durably that this node is about to found a cluster. Of the voters that found it, only one is told. */
    default void beforeFounding() throws IOException {}
}
