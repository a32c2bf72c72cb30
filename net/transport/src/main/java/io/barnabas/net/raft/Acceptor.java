package io.barnabas.net.raft;

import io.barnabas.net.ConnectionLimit;
import io.barnabas.net.OpenFiles;
import io.barnabas.net.RefusalLog;
import io.barnabas.net.Sockets;
import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.frame.ArrivedFrame;
import io.barnabas.net.frame.FrameReader;
import io.barnabas.net.tls.OpenConnections;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Accepts other nodes' connections. Each begins with a {@link Hello}, which names the node and the purpose; those for
 * heartbeats stay on the control thread, the others move to a data thread.
 */
final class Acceptor {

    /** Name of the handler that assembles frames, in every pipeline. */
    static final String FRAMES = "frames";

    private static final RefusalLog REFUSALS = new RefusalLog(LoggerFactory.getLogger(Acceptor.class), Level.WARN);

    /** The sizes of one read on a connection for batches; by Netty's default a batch of 128 KB takes three system calls. */
    private static final int MIN_READ_BYTES = 16 << 10;

    private static final int MAX_READ_BYTES = 256 << 10;
    private static final int BACKLOG = 256;

    /** For nodes that this one does not know yet. */
    private static final int SPARE_CONNECTIONS = 4_000;

    private static final int HELLO_TIMEOUT_MS = 5_000;

    private final RaftTransport transport;
    private final EventLoops loops;
    private final Accepted receiver;
    private final ConnectionLimit limit;
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

    private @Nullable Channel server;

    /** Creates the last handler of a new connection's pipeline. */
    @FunctionalInterface
    interface Accepted {
        ChannelHandler connection(Channel channel, Hello hello);
    }

    /** @param receiver handles the connections that are accepted */
    Acceptor(RaftTransport transport, EventLoops loops, Accepted receiver) {
        this.transport = transport;
        this.loops = loops;
        this.receiver = receiver;
        this.limit = new ConnectionLimit(
                "connections to a Raft server",
                () -> mostConnections(transport.peers().nodes()),
                OpenFiles.forNodes());
    }

    /**
     * Each node opens two connections for each lane and three others, and all of them again when a certificate is renewed. It may have
     * more lanes than this one.
     */
    private static int mostConnections(int nodes) {
        return SPARE_CONNECTIONS + nodes * 2 * (2 * NodeKeys.MOST_LANES + 3);
    }

    void bind() throws IOException {
        RaftTransportConfig config = transport.config();
        ChannelFuture bound = new ServerBootstrap()
                .group(loops.control())
                .channel(Sockets.listening())
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        if (!limit.admit(channel)) {
                            return;
                        }
                        connections.add(channel);
                        transport.encryptAccepted(channel);
                        FrameReader reader = new FrameReader(config.memory(), Hello.MAX_BYTES);
                        channel.pipeline().addLast(FRAMES, reader).addLast(new Greeter(reader));
                    }
                })
                .bind(config.host(), config.port())
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(
                    "cannot listen on " + config.host() + ":" + config.port() + " for Raft: "
                            + bound.cause().getMessage(),
                    bound.cause());
        }
        server = bound.channel();
    }

    void close() {
        if (server != null) {
            server.close().awaitUninterruptibly(HELLO_TIMEOUT_MS);
        }
        connections.close().awaitUninterruptibly(HELLO_TIMEOUT_MS);
    }

    private void turnedAway(SocketAddress remote, String who, String reason) {
        REFUSALS.refused(
                "connections of " + who + " to the Raft server of "
                        + transport.config().kind(),
                remote,
                who + " at " + remote + " was rejected by the Raft server of "
                        + transport.config().kind() + ": " + reason);
    }

    /** Reads the hello of a new connection, and accepts or refuses it. */
    private final class Greeter extends ChannelInboundHandlerAdapter {

        private final FrameReader reader;
        private @Nullable ScheduledFuture<?> timer;

        Greeter(FrameReader reader) {
            this.reader = reader;
        }

        @Override
        public void channelActive(ChannelHandlerContext ctx) {
            timer = ctx.executor().schedule(() -> ctx.close(), HELLO_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object msg) throws GarbageException {
            Frame frame = new Frame((ArrivedFrame) msg);
            Hello hello;
            try {
                hello = Hello.read(frame);
            } finally {
                frame.handled();
            }
            // Frames after the hello are for the handler that is added with the welcome.
            reader.pause();
            // This comes first, since a node that was shut out may find a new node at an old address.
            Optional<String> otherEpoch =
                    hello.clusterId().equals(transport.config().clusterId())
                            ? transport.recovery().refusal(hello)
                            : Optional.empty();
            if (otherEpoch.isPresent()) {
                // The gate logs those that matter: every new node is refused once.
                close(
                        ctx,
                        transport
                                .recovery()
                                .withEpoch(
                                        HelloRefusal.mismatch(otherEpoch.get()).textFor(hello)));
                return;
            }
            Optional<String> refusal = hello.refusal(transport.config());
            if (refusal.isPresent()) {
                transport.peers().misdirected(hello);
                refuse(ctx, hello, HelloRefusal.mismatch(refusal.get()));
                return;
            }
            Optional<String> tooOld = transport.releases().refusal(hello);
            if (tooOld.isPresent()) {
                // Its 'quorum recover' must not take this node for lost.
                refuse(ctx, hello, HelloRefusal.unavailable(tooOld.get()));
                return;
            }
            // A probe completes on the event loop that it is given.
            transport
                    .peers()
                    .greeted(hello, ctx.channel(), ProcessProbe.on(ctx.channel().eventLoop(), transport, loops))
                    .thenAccept(verdict ->
                            verdict.ifPresentOrElse(reason -> refuse(ctx, hello, reason), () -> accept(ctx, hello)))
                    .exceptionally(error -> {
                        exceptionCaught(ctx, Causes.of(error));
                        return null;
                    });
        }

        private void refuse(ChannelHandlerContext ctx, Hello hello, HelloRefusal refusal) {
            turnedAway(ctx.channel().remoteAddress(), "node " + hello.from(), refusal.reason());
            close(ctx, refusal.textFor(hello));
        }

        private void close(ChannelHandlerContext ctx, String reason) {
            ctx.writeAndFlush(Frames.refused(ctx.alloc(), reason)).addListener(ChannelFutureListener.CLOSE);
        }

        private void accept(ChannelHandlerContext ctx, Hello hello) {
            if (!ctx.channel().isActive()) {
                return;
            }
            stopTimer();
            limit.use(ctx.channel());
            EventLoop target = loops.loopFor(hello);
            if (target.inEventLoop()) {
                welcome(ctx, hello);
            } else {
                moveTo(target, ctx, hello);
            }
        }

        /** Moves the connection to a data thread. No frame arrives before the welcome, so that none is lost on the way. */
        private void moveTo(EventLoop target, ChannelHandlerContext ctx, Hello hello) {
            Channel channel = ctx.channel();
            channel.config()
                    .setRecvByteBufAllocator(
                            new AdaptiveRecvByteBufAllocator(MIN_READ_BYTES, MIN_READ_BYTES, MAX_READ_BYTES));
            channel.deregister().addListener(left -> {
                if (left.isSuccess()) {
                    target.register(channel).addListener(moved -> {
                        if (moved.isSuccess()) {
                            welcome(ctx, hello);
                        } else {
                            channel.close();
                        }
                    });
                } else {
                    channel.close();
                }
            });
        }

        private void welcome(ChannelHandlerContext ctx, Hello hello) {
            if (ctx.isRemoved()) {
                // The connection was closed while it moved to its thread.
                return;
            }
            Channel channel = ctx.channel();
            reader.limit(transport.config().maxFrameBytes());
            ChannelHandler requests = hello.isForProbes()
                    ? new ProbeReceiver(transport, Integer.parseInt(hello.from()))
                    : receiver.connection(channel, hello);
            channel.pipeline().replace(this, "requests", requests);
            transport.watch(channel, hello.from());
            reader.resume();
            channel.writeAndFlush(Frames.welcome(channel.alloc(), transport.welcome()))
                    .addListener(sent -> transport
                            .hook()
                            .connected(channel.pipeline(), transport.config().nodeId(), hello.from(), hello.kind()));
            OpenConnections.whenOutdated(
                    channel,
                    () -> channel.writeAndFlush(
                            Frames.answer(channel.alloc(), PendingCalls.RECONNECT, ByteBuffer.allocate(0))));
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            stopTimer();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            if (GarbageException.arrived(cause)) {
                turnedAway(
                        ctx.channel().remoteAddress(),
                        "an unknown peer",
                        Causes.message(cause instanceof GarbageException ? cause : Causes.root(cause)));
            }
            ctx.close();
        }

        private void stopTimer() {
            if (timer != null) {
                timer.cancel(false);
            }
        }
    }
}
