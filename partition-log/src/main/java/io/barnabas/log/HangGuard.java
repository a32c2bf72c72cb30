package io.barnabas.log;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Lets a thread that serves all disks continue when one hangs: its steps run on another thread, which is then left behind. */
public final class HangGuard {

    private static final long CHECK_MS = 500;

    private final Executor threads;
    private final Set<Object> running = ConcurrentHashMap.newKeySet();

    public HangGuard(String threadName) {
        this.threads = Executors.newCachedThreadPool(
                Thread.ofPlatform().daemon().name(threadName + "-", 0).factory());
    }

    /**
     * Runs a step, and waits until it ends or its disk hangs. Does nothing while the disk hangs.
     *
     * @param subject the object that the step works on. It gets no further step until this one has ended
     */
    public void run(Object subject, BooleanSupplier isDiskHung, Runnable step) {
        if (isDiskHung.getAsBoolean() || !running.add(subject)) {
            return;
        }
        CompletableFuture<Boolean> ended = CompletableFuture.runAsync(step, threads)
                .whenComplete((_, _) -> running.remove(subject))
                .thenApply(_ -> true);
        while (!ended.copy()
                .completeOnTimeout(false, CHECK_MS, TimeUnit.MILLISECONDS)
                .join()) {
            if (isDiskHung.getAsBoolean()) {
                return;
            }
        }
    }

    public boolean isRunning(Object subject) {
        return running.contains(subject);
    }
}
