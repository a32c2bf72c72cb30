package io.barnabas.net.raft;

import io.barnabas.net.Sockets;
import io.barnabas.net.frame.FrameReader;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.SocketChannel;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** Resolves a node's address and connects, in the background. Reports the outcome on one event loop. */
final class PeerDialer {

    private static final int CONNECT_TIMEOUT_MS = 1_000;
    private static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(2 << 20, 8 << 20);

    private final RaftTransport transport;
    private final EventLoops loops;
    private final EventLoop loop;
    private @Nullable Channel newest;
    private boolean closed;

    PeerDialer(RaftTransport transport, EventLoops loops, EventLoop loop) {
        this.transport = transport;
        this.loops = loops;
        this.loop = loop;
    }

    /** Handles the outcome of one attempt to connect. */
    interface Outcome {

        /** @return the handler of the connection that is being made, behind TLS and the assembling of frames */
        ChannelHandler connecting();

        /** No connection could be made. */
        void failed(Throwable cause);
    }

    /** @param address host:port */
    void dial(String address, Outcome outcome) {
        int colon = address.lastIndexOf(':');
        if (colon < 0) {
            outcome.failed(new UnknownHostException("'" + address + "' is not a valid address; expected host:port"));
            return;
        }
        String host = address.substring(0, colon);
        int port = Integer.parseInt(address.substring(colon + 1));
        byte[] literal = NetUtil.createByteArrayFromIpAddressString(host);
        try {
            if (literal != null) {
                connect(new InetSocketAddress(InetAddress.getByAddress(host, literal), port), outcome);
            } else {
                // A name server that is slow must not hold up this thread.
                loops.blocking().execute(() -> resolve(host, port, outcome));
            }
        } catch (UnknownHostException | RejectedExecutionException e) {
            outcome.failed(e);
        }
    }

    private void resolve(String host, int port, Outcome outcome) {
        try {
            InetAddress resolved = InetAddress.getByName(host);
            execute(() -> connect(new InetSocketAddress(resolved, port), outcome));
        } catch (UnknownHostException e) {
            execute(() -> outcome.failed(new UnknownHostException("cannot resolve " + host)));
        }
    }

    private void execute(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            // The node stops, and needs no connection any more.
        }
    }

    private void connect(InetSocketAddress target, Outcome outcome) {
        if (closed) {
            return;
        }
        newest = new Bootstrap()
                .group(loop)
                .channel(Sockets.connecting())
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MS)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK)
                .handler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        transport.encryptDialed(channel);
                        FrameReader reader = new FrameReader(
                                transport.config().memory(), transport.config().maxFrameBytes());
                        channel.pipeline().addLast(Acceptor.FRAMES, reader).addLast(outcome.connecting());
                    }
                })
                .connect(target)
                .addListener(done -> {
                    if (!done.isSuccess()) {
                        outcome.failed(done.cause());
                    }
                })
                .channel();
    }

    /** Closes a connection that is still being made or greeted: an event loop that stops may leave its channels open. */
    void close() {
        closed = true;
        if (newest != null) {
            newest.close();
        }
    }
}
