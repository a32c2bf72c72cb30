package io.barnabas.net.raft;

import io.barnabas.metadata.rules.identity.RecoveryEpoch;

/** Gives the transport a node's {@link RecoveryEpoch}, and hears of nodes that have another one. */
public interface RecoveryGate {

    /** The gate of a cluster that was never recovered. */
    RecoveryGate NONE = new RecoveryGate() {
        @Override
        public RecoveryEpoch own() {
            return RecoveryEpoch.NONE;
        }

        @Override
        public void met(int node, RecoveryEpoch other) {}
    };

    RecoveryEpoch own();

    /** Whether a node passes. One that does not is told {@link #own}, which may stop it. */
    default boolean admits(RecoveryEpoch other) {
        return own().matches(other);
    }

    /**
     * A connection from or to a node of this cluster was refused for its epoch. Called for each attempt, on an event loop, and
     * must not block.
     */
    void met(int node, RecoveryEpoch other);
}
