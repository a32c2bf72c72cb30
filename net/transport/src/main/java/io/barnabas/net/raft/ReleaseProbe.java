package io.barnabas.net.raft;

import io.netty.channel.EventLoop;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Asks running nodes for the newest feature level that their release supports. A node does not change anything to answer. */
public final class ReleaseProbe implements AutoCloseable {

    private final RaftTransport transport;
    private final EventLoops loops;

    /** @throws IOException when the TLS keys cannot be read */
    public ReleaseProbe(RaftTransportConfig config, RecoveryGate gate) throws IOException {
        this.transport = new RaftTransport(config).guardedBy(gate);
        this.loops = transport.acquire();
    }

    /** Completes within a few seconds with the node's level, or at most that for an older release; empty if it does not answer. */
    public CompletableFuture<Optional<Integer>> newestLevel(int node, String address) {
        EventLoop loop = loops.control();
        return CompletableFuture.supplyAsync(
                        () -> ProcessProbe.welcome(loop, transport, loops, Integer.toString(node), address), loop)
                .thenCompose(welcome -> welcome)
                .thenApply(welcome -> welcome.map(Welcome::newestLevel));
    }

    @Override
    public void close() {
        transport.release();
    }
}
