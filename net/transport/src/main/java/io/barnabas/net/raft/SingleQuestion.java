package io.barnabas.net.raft;

import io.barnabas.metadata.rules.identity.RecoveryEpoch;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.ExecutionException;

/** Sends one request to a node's {@link ReplicaLinks}, from a process that is not a node yet. */
public final class SingleQuestion {

    private SingleQuestion() {}

    /**
     * Connects, sends the request, waits for the response, and disconnects.
     *
     * @param address where the node listens for other nodes, host:port
     */
    public static ByteBuffer ask(RaftTransportConfig config, int node, String address, ByteBuffer question)
            throws IOException {
        Learner gate = new Learner();
        RaftTransport transport = new RaftTransport(config).guardedBy(gate);
        try {
            return ask(transport, node, address, question);
        } catch (IOException e) {
            if (!gate.own().isRecovered()) {
                throw e;
            }
            return ask(transport, node, address, question);
        }
    }

    /** A process without data takes on the recovery epoch of the node that refuses it. */
    private static final class Learner implements RecoveryGate {

        private volatile RecoveryEpoch own = RecoveryEpoch.BLANK;

        @Override
        public RecoveryEpoch own() {
            return own;
        }

        @Override
        public void met(int node, RecoveryEpoch other) {
            own = other;
        }
    }

    private static ByteBuffer ask(RaftTransport transport, int node, String address, ByteBuffer question)
            throws IOException {
        EventLoops loops = transport.acquire();
        PeerLink link = new PeerLink(
                transport,
                loops,
                loops.control(),
                Integer.toString(node),
                address,
                ChannelKind.CLIENT,
                new NettyClientRpc.NoEvents());
        try {
            return link.call(
                            "a request",
                            (alloc, id) -> Frames.question(alloc, id, question),
                            transport.config().requestTimeout())
                    .get()
                    .rest();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the response");
        } finally {
            link.close();
            transport.release();
        }
    }
}
