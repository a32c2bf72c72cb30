package io.barnabas.net.broker.http;

import io.barnabas.net.ConnectionLimit;
import io.barnabas.net.OpenFiles;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpContentCompressor;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.flow.FlowControlHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Serves the console and the metrics over HTTP on a thread of its own, so that its requests never hold up Kafka clients. */
public final class HttpListener implements AutoCloseable {

    private static final int MOST_BODY_BYTES = 4 << 20;
    private static final int MOST_CONNECTIONS = 500;
    private static final int IDLE_S = 120;

    /** The longest request line; searches for long texts have these in their address. */
    private static final int LONGEST_ADDRESS = 64 << 10;

    private static final int LONGEST_HEADERS = 32 << 10;

    private final EventLoopGroup loop =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("http", true), NioIoHandler.newFactory());
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
    /** HTTP connections are accepted when those of Kafka clients are not any more, so that one can see why. */
    private final ConnectionLimit limit = new ConnectionLimit(
            "HTTP connections", Math.clamp(OpenFiles.processLimit() / 32, 10, MOST_CONNECTIONS), OpenFiles.forNodes());

    private final InetSocketAddress address;
    private volatile Front front;

    /** @param prefix is put before the path of every request */
    private HttpListener(String host, int port, HttpEncryption tls, Front first, String prefix) throws IOException {
        this.front = first;
        ChannelFuture bound = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        if (!limit.admit(channel)) {
                            return;
                        }
                        connections.add(channel);
                        tls.addTo(channel);
                        channel.pipeline()
                                .addLast(new IdleStateHandler(true, 0, 0, IDLE_S, TimeUnit.SECONDS))
                                .addLast(new HttpServerCodec(new HttpDecoderConfig()
                                        .setMaxInitialLineLength(LONGEST_ADDRESS)
                                        .setMaxHeaderSize(LONGEST_HEADERS)))
                                .addLast(new HttpServerKeepAliveHandler())
                                .addLast(new HttpContentCompressor())
                                .addLast(new TooLargeText(MOST_BODY_BYTES))
                                .addLast(new HttpObjectAggregator(MOST_BODY_BYTES))
                                .addLast(new FlowControlHandler())
                                .addLast(new Exchange(() -> front, prefix, limit, tls));
                    }
                })
                .bind(host, port)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
            throw new IOException(
                    "cannot listen on " + host + ":" + port + ": "
                            + bound.cause().getMessage(),
                    bound.cause());
        }
        connections.add(bound.channel());
        address = (InetSocketAddress) bound.channel().localAddress();
    }

    /**
     * Binds the port, before there are pages to serve.
     *
     * @param reason why the node does not serve yet, for people and monitors
     * @throws IOException when the port is taken or the address is not this machine's
     */
    public static HttpListener bind(String host, int port, HttpEncryption tls, Supplier<String> reason)
            throws IOException {
        return new HttpListener(host, port, tls, new Notice(reason), "");
    }

    /**
     * Binds a port that serves only the schema registry of these pages.
     *
     * @throws IOException when the port is taken or the address is not this machine's
     */
    public static HttpListener bindRegistry(String host, int port, HttpEncryption tls, Router site) throws IOException {
        return new HttpListener(host, port, tls, site, RegistryRoute.PATH);
    }

    /** Serves these pages from now on. */
    public void open(Router site) {
        show(site);
    }

    /** Stops serving pages; requests are answered with the reason. */
    public void shut(Supplier<String> reason) {
        show(new Notice(reason));
    }

    void show(Front next) {
        front = next;
    }

    /** The port that is bound. */
    public int port() {
        return address.getPort();
    }

    @Override
    public void close() {
        connections.close().awaitUninterruptibly(1, TimeUnit.SECONDS);
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(1, TimeUnit.SECONDS);
    }
}
