package io.barnabas.net.broker.connection;

import io.barnabas.net.Sockets;
import io.barnabas.net.broker.security.login.Login;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.frame.FrameMemory;
import io.barnabas.net.frame.FrameReader;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.stream.ChunkedWriteHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A port that serves the Kafka protocol. */
public final class KafkaListener implements AutoCloseable {

    private static final int MAX_ANSWERS_AT_ONCE = 64;
    private static final int BACKLOG = 1024;

    /** The longest request that a client may send before it has logged in, as in Kafka. */
    private static final int MAX_LOGIN_BYTES = 512 << 10;

    private static final SliceRegion.InPieces IN_PIECES = new SliceRegion.InPieces();

    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
    private final KafkaEventLoops loops;
    private final FrameMemory memory;
    private final KafkaListenerConfig config;
    private final ApiTable apis;
    private volatile @Nullable Channel server;

    /**
     * Creates a listener whose port is not bound yet.
     *
     * @param memory the memory for the requests of all listeners' clients
     */
    public KafkaListener(KafkaEventLoops loops, FrameMemory memory, KafkaListenerConfig config, ApiTable apis) {
        this.loops = loops;
        this.memory = memory;
        this.config = config;
        this.apis = apis;
    }

    /**
     * Binds the port. Clients that connect wait until the listener is {@linkplain #open open}; before the call, connections
     * are refused.
     *
     * @throws IOException when the port is taken or the address is not this machine's
     */
    public void bind() throws IOException {
        ChannelFuture bound = new ServerBootstrap()
                .group(loops.acceptor(), loops.group())
                .channel(Sockets.listening())
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.AUTO_READ, false)
                .handler(new AcceptRate())
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        accept(channel);
                    }
                })
                .bind(config.host(), config.port())
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw cannotListen(config.host(), config.port(), bound.cause());
        }
        server = bound.channel();
    }

    /** Begins to serve clients, first those that already wait. */
    public void open() {
        Objects.requireNonNull(server).config().setAutoRead(true);
    }

    private static IOException cannotListen(String host, int port, Throwable cause) {
        return new IOException("cannot listen on " + host + ":" + port + ": " + cause.getMessage(), cause);
    }

    /**
     * Checks that a port can be bound, for a node that has much to do before it binds the port.
     *
     * @throws IOException when the port is taken or the address is not this machine's
     */
    public static void requireFree(String host, int port) throws IOException {
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(host, port));
        } catch (IOException e) {
            throw cannotListen(host, port, e);
        }
    }

    /** Pauses accepting while connections come too fast; they wait in the system's backlog. */
    private final class AcceptRate extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext port, Object connection) {
            long pauseNs = config.security().quotas().connections().pauseAfterAccept();
            if (pauseNs > 0) {
                port.channel().config().setAutoRead(false);
                port.executor().schedule(KafkaListener.this::open, pauseNs, TimeUnit.NANOSECONDS);
            }
            port.fireChannelRead(connection);
        }
    }

    private void accept(SocketChannel channel) {
        if (!config.security().quotas().connections().admit(channel)
                || !config.limit().admit(channel)) {
            return;
        }
        long tooEarlyMs =
                config.security().quotas().connect(channel.remoteAddress().getAddress());
        if (tooEarlyMs > 0) {
            // Closed late, so that a client that tries again at once is held back (KIP-612).
            channel.config().setAutoRead(false);
            channel.eventLoop().schedule(() -> channel.close(), Math.min(tooEarlyMs, 1_000), TimeUnit.MILLISECONDS);
            return;
        }
        connections.add(channel);
        Optional<SslHandler> tls = config.security().tls().map(encrypting -> encrypting.newHandler(channel));
        tls.ifPresent(handler -> channel.pipeline().addLast(handler));
        channel.pipeline()
                // Answers that become ready together, as those of one Raft commit do, leave in one system call.
                .addLast(new FlushConsolidationHandler(MAX_ANSWERS_AT_ONCE, true))
                // A long response that makes progress, however slowly, does not count as idle.
                .addLast(new IdleStateHandler(true, 0, 0, config.idleTimeout().toMillis(), TimeUnit.MILLISECONDS));
        if (tls.isPresent()) {
            channel.pipeline().addLast(new ChunkedWriteHandler()).addLast(IN_PIECES);
        }
        Login login = config.security().newLogin(tls);
        FrameReader frames =
                new FrameReader(memory, login.isKnown() ? Connection.largestFrame(config, memory) : MAX_LOGIN_BYTES);
        channel.pipeline()
                .addLast(frames)
                .addLast(new Connection(config, login, apis, memory, frames, loops.longWork()));
    }

    /** The listener's name in the node's settings. */
    public String name() {
        return config.name();
    }

    /** The port bound. */
    public int port() {
        return ((InetSocketAddress) Objects.requireNonNull(server).localAddress()).getPort();
    }

    /** Returns the number of connected clients. */
    public int connections() {
        return connections.size();
    }

    /** Returns the latencies of requests, which all listeners with the same APIs share. */
    public RequestLatencies latencies() {
        return apis.latencies();
    }

    /** Returns the quotas of clients, which all listeners of a node share. */
    public ClientQuotas quotas() {
        return config.security().quotas();
    }

    /** Stops accepting and closes every connection. */
    @Override
    public void close() {
        Channel bound = server;
        if (bound != null) {
            bound.close().awaitUninterruptibly();
        }
        connections.close().awaitUninterruptibly();
    }
}
