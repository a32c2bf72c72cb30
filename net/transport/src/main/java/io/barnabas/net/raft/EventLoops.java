package io.barnabas.net.raft;

import io.barnabas.net.Sockets;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * The threads of one Raft server's connections: one for heartbeats and votes, which must never wait, a few for entries, and
 * threads for calls that block.
 */
final class EventLoops implements AutoCloseable {

    private static final long CLOSE_TIMEOUT_MS = 2_000;

    private final EventLoopGroup control;
    private final EventLoopGroup data;
    private final List<EventLoop> dataLoops = new ArrayList<>();
    private final ExecutorService heartbeats;
    private final ExecutorService blocking;

    EventLoops(String name, int dataThreads) {
        control = new MultiThreadIoEventLoopGroup(
                1, new DefaultThreadFactory(name + "-control", true), Sockets.handlers());
        data = new MultiThreadIoEventLoopGroup(
                dataThreads, new DefaultThreadFactory(name + "-data", true), Sockets.handlers());
        data.forEach(loop -> dataLoops.add((EventLoop) loop));
        heartbeats = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().daemon().name(name + "-heartbeats").factory());
        blocking = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name(name + "-call-", 0).factory());
    }

    EventLoop control() {
        return control.next();
    }

    EventLoop nextData() {
        return data.next();
    }

    /** The loops for entries and records; for partitions these are the lanes. */
    List<EventLoop> data() {
        return List.copyOf(dataLoops);
    }

    /**
     * Returns the loop for an accepted connection. If both nodes have as many lanes, a frame is read by the loop that owns its
     * partitions.
     */
    EventLoop loopFor(Hello hello) {
        if (hello.lane() >= 0) {
            return dataLoops.get(hello.lane() % dataLoops.size());
        }
        return hello.kind() == ChannelKind.CONTROL || hello.isForProbes() ? control() : nextData();
    }

    /** The thread that passes arrived heartbeats to Ratis. */
    ExecutorService heartbeats() {
        return heartbeats;
    }

    /** Runs each task on a thread of its own. */
    ExecutorService blocking() {
        return blocking;
    }

    @Override
    public void close() {
        blocking.shutdownNow();
        heartbeats.shutdownNow();
        var controlDone = control.shutdownGracefully(0, CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        var dataDone = data.shutdownGracefully(0, CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        controlDone.awaitUninterruptibly(CLOSE_TIMEOUT_MS);
        dataDone.awaitUninterruptibly(CLOSE_TIMEOUT_MS);
    }
}
