package io.barnabas.net.broker.connection.testing;

import io.barnabas.net.Sockets;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.StreamSupport;

/** Event loops for a listener, in place of the lanes of a node. */
public final class TestLanes implements AutoCloseable {

    private static final long CLOSE_TIMEOUT_MS = 2_000;

    private final EventLoopGroup group;

    public TestLanes(int threads) {
        group = new MultiThreadIoEventLoopGroup(threads, new DefaultThreadFactory("kafka", true), Sockets.handlers());
    }

    public List<EventLoop> all() {
        return StreamSupport.stream(group.spliterator(), false)
                .map(EventLoop.class::cast)
                .toList();
    }

    @Override
    public void close() {
        group.shutdownGracefully(0, CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS).awaitUninterruptibly(CLOSE_TIMEOUT_MS);
    }
}
