package io.barnabas.net.raft;

import java.nio.ByteBuffer;
import java.util.Optional;

/** Answers the probes that arrive at a transport, and hears of its stalled connections. Called on event loops. */
public interface Probes {

    /** Answers no probe, so that a node that starts or stops counts as down. */
    Probes NONE = new Probes() {
        @Override
        public Optional<ByteBuffer> answer(int node, ByteBuffer probe) {
            return Optional.empty();
        }

        @Override
        public void stalled(int node) {
            // The connection is reopened in any case.
        }
    };

    /** Returns the answer to a probe of another node's {@link ProbeLink}; empty to give none. */
    Optional<ByteBuffer> answer(int node, ByteBuffer probe);

    /** Notes that a connection with a node is reset, because the network kept dropping this node's packets. */
    void stalled(int node);
}
