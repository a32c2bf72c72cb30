package io.barnabas.net.raft;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.epoll.EpollTcpInfo;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Resets a connection whose packets the network keeps dropping. TCP doubles its pause after each retransmission, so the
 * connection would stay silent long after a repair.
 *
 * <p>The kernel's count of retransmissions decides, because it rises only when packets are lost: a peer that is busy, paused or
 * short of memory still acknowledges them. The time that it takes follows the round-trip time. Only Linux reports the count.
 */
final class StallWatch implements Runnable {

    /** The third retransmission of a packet leaves after about 1.5 s in a local network. */
    private static final int MOST_RETRANSMISSIONS = 2;

    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final EpollSocketChannel channel;
    private final Runnable stalled;
    private final EpollTcpInfo info = new EpollTcpInfo();

    private StallWatch(EpollSocketChannel channel, Runnable stalled) {
        this.channel = channel;
        this.stalled = stalled;
    }

    /** Watches a connection that stays on its event loop, until it is closed. {@code stalled} runs before the reset. */
    static void start(Channel channel, Runnable stalled) {
        if (channel instanceof EpollSocketChannel socket) {
            // All connections of a loop are checked at the same moments, so that it wakes up only once for them.
            long firstNs = INTERVAL_NS - Math.floorMod(System.nanoTime(), INTERVAL_NS);
            Future<?> timer = socket.eventLoop()
                    .scheduleAtFixedRate(new StallWatch(socket, stalled), firstNs, INTERVAL_NS, TimeUnit.NANOSECONDS);
            socket.closeFuture().addListener(closed -> timer.cancel(false));
        }
    }

    @Override
    public void run() {
        if (channel.isActive() && channel.tcpInfo(info).retransmits() > MOST_RETRANSMISSIONS) {
            stalled.run();
            // Discards the unsent bytes, and does not wait for TLS to send close_notify behind them.
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
            ChannelHandlerContext first = channel.pipeline().firstContext();
            (first == null ? channel : first).close();
        }
    }
}
