package io.barnabas.net.broker.connection;

import io.barnabas.net.Sockets;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.MultithreadEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads that serve all Kafka clients of a node. Their event loops are the lanes, which the partitions run on too. */
public final class KafkaEventLoops implements AutoCloseable {

    private static final long QUIET_MS = 0;
    private static final long CLOSE_TIMEOUT_MS = 2_000;

    private static final int LONG_WORK_THREADS = 2;

    private static final int LOGIN_THREADS = 1;
    private static final int MAX_WAITING_LOGINS = 1_000;

    /**
     * Accepts new connections, and does nothing else: clients can connect even while another client holds up its event loop.
     */
    private final EventLoopGroup acceptor;

    private final EventLoopGroup group;
    private final ExecutorService longWork = Executors.newFixedThreadPool(
            LONG_WORK_THREADS,
            Thread.ofPlatform().daemon().name("kafka-long-", 0).factory());
    private final ExecutorService logins = new ThreadPoolExecutor(
            LOGIN_THREADS,
            LOGIN_THREADS,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING_LOGINS),
            Thread.ofPlatform().daemon().name("kafka-login-", 0).factory());

    /** Serves clients on event loops that run already, and that {@link #close} leaves running. */
    public KafkaEventLoops(List<EventLoop> lanes) {
        acceptor =
                new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("kafka-accept", true), Sockets.handlers());
        group = new Borrowed(lanes);
    }

    /** A group of event loops that exist already. */
    private static final class Borrowed extends MultithreadEventLoopGroup {

        Borrowed(List<EventLoop> loops) {
            super(loops.size(), (Executor) Runnable::run, loops.iterator());
        }

        @Override
        protected EventLoop newChild(Executor unused, Object... arguments) {
            return (EventLoop) ((Iterator<?>) arguments[0]).next();
        }
    }

    EventLoopGroup group() {
        return group;
    }

    EventLoopGroup acceptor() {
        return acceptor;
    }

    /** Threads for requests that would hold up an event loop. */
    Executor longWork() {
        return longWork;
    }

    /** Threads that check passwords; they reject logins that would wait too long. */
    public Executor logins() {
        return logins;
    }

    @Override
    public void close() {
        longWork.shutdown();
        logins.shutdown();
        acceptor.shutdownGracefully(QUIET_MS, CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }
}
