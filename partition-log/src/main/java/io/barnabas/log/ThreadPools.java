package io.barnabas.log;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Pools of daemon threads that start when there is work and end when there is none, so that they need not be closed. */
public final class ThreadPools {

    private static final long IDLE_SECONDS = 30;

    private ThreadPools() {}

    /** Returns a pool whose queue has no limit. Its threads are named {@code name-0}, {@code name-1} and so on. */
    public static ThreadPoolExecutor onDemand(String name, int threads) {
        return onDemand(name, threads, Integer.MAX_VALUE);
    }

    /** Returns a pool that starts a thread only for a task that finds none idle. Its caller limits the tasks. */
    public static ThreadPoolExecutor elastic(String name) {
        return new ThreadPoolExecutor(
                0,
                Integer.MAX_VALUE,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                Thread.ofPlatform().daemon().name(name + "-", 0).factory());
    }

    /** Returns a pool that rejects a task when {@code maxWaiting} others wait. */
    public static ThreadPoolExecutor onDemand(String name, int threads, int maxWaiting) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads,
                threads,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(maxWaiting),
                Thread.ofPlatform().daemon().name(name + "-", 0).factory());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }
}
