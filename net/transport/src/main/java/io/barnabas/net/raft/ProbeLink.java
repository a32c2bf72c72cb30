package io.barnabas.net.raft;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * A connection to one port of another node that carries only probes. Both ends serve it on their control thread, so its delays
 * are those of the network.
 */
public final class ProbeLink implements AutoCloseable {

    private final RaftTransport transport;
    private final PeerLink link;

    /** @param address host:port */
    public ProbeLink(RaftTransport transport, int node, String address) {
        this.transport = transport;
        EventLoops loops = transport.acquire();
        this.link = new PeerLink(
                        transport,
                        loops,
                        loops.control(),
                        Integer.toString(node),
                        address,
                        ChannelKind.CLIENT,
                        new NettyClientRpc.NoEvents())
                .forProbes();
    }

    /** Sends a probe to the other node's {@link Probes}, connecting first if need be. The answer arrives on the control thread. */
    public CompletableFuture<ByteBuffer> send(ByteBuffer probe, Duration timeout) {
        return link.call("a probe", (alloc, id) -> Frames.probe(alloc, id, probe), timeout)
                .thenApply(answer -> {
                    try {
                        return answer.rest();
                    } catch (GarbageException e) {
                        throw new CompletionException(e);
                    }
                });
    }

    public boolean isOpen() {
        return link.isOpen();
    }

    /** Closes the connection if probes have been unanswered for this long. The next probe opens it again. */
    public void closeIfSilent(Duration limit) {
        link.closeIfSilent(limit);
    }

    /** To be called once. */
    @Override
    public void close() {
        link.close();
        transport.release();
    }
}
