package io.barnabas.net.raft;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Asks which process answers as a node at an address, over a connection that ends with the welcome. Its hello announces
 * nothing, so the other node does not take it for a claim to an id or an address.
 */
final class ProcessProbe implements PeerDialer.Outcome, Greeting.Outcome {

    private final Hello hello;
    private final RaftTransport transport;
    private final CompletableFuture<Optional<Welcome>> answer = new CompletableFuture<>();

    private ProcessProbe(Hello hello, RaftTransport transport) {
        this.transport = transport;
        this.hello = hello;
    }

    /** Returns a probe that is to be called on the given event loop. */
    static PeerPolicy.Probe on(EventLoop loop, RaftTransport transport, EventLoops loops) {
        return (node, address) ->
                welcome(loop, transport, loops, node, address).thenApply(welcome -> welcome.map(Welcome::process));
    }

    /** Completes with the node's welcome; empty when it sends none. Call it on the given event loop. */
    static CompletableFuture<Optional<Welcome>> welcome(
            EventLoop loop, RaftTransport transport, EventLoops loops, String node, String address) {
        ProcessProbe probe =
                new ProcessProbe(transport.hello(node, ChannelKind.CLIENT, Hello.NO_LANE, Map.of()), transport);
        new PeerDialer(transport, loops, loop).dial(address, probe);
        return probe.answer;
    }

    @Override
    public ChannelHandler connecting() {
        return new Greeting(hello, transport, this);
    }

    @Override
    public void welcomed(ChannelHandlerContext greeting, Welcome welcome) {
        answer.complete(Optional.of(welcome));
        greeting.close();
    }

    @Override
    public void refused(HelloRefusal refusal) {
        // Another node has the address now. The connection closes next.
    }

    @Override
    public void broke(Throwable cause) {
        // The connection closes next.
    }

    @Override
    public void failed(Throwable cause) {
        answer.complete(Optional.empty());
    }
}
