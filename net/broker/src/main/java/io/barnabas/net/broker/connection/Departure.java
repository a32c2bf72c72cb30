package io.barnabas.net.broker.connection;

import io.barnabas.tasks.Callbacks;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Tells waiting requests that their client is about to leave, or has left. Belongs to the connection's event loop. */
public final class Departure {

    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final Set<Runnable> waiting = new HashSet<>();
    private final Set<Runnable> atEnd = ConcurrentHashMap.newKeySet();

    public Departure() {
        Callbacks.watch(end.thenRun(() -> atEnd.forEach(this::runAtEnd)));
    }

    /** Completes when the client's connection has ended. */
    public CompletableFuture<Void> end() {
        return end;
    }

    /** Runs a task once when the connection has ended, unless it is {@link #forgetAtEnd forgotten}. For any thread. */
    public void atEnd(Runnable task) {
        atEnd.add(task);
        if (end.isDone()) {
            runAtEnd(task);
        }
    }

    /** Removes a task that was given to {@link #atEnd}. For any thread. */
    public void forgetAtEnd(Runnable task) {
        atEnd.remove(task);
    }

    private void runAtEnd(Runnable task) {
        if (atEnd.remove(task)) {
            task.run();
        }
    }

    /**
     * Registers a waiting request, which is run at once when the client is about to leave; until it is {@link #forget
     * forgotten}.
     */
    public void hurry(Runnable request) {
        waiting.add(request);
    }

    /** Removes a request that no longer waits. */
    public void forget(Runnable request) {
        waiting.remove(request);
    }

    /**
     * Completes the waiting requests, when the client waits for one last response or its session ends.
     */
    public void leaving() {
        List.copyOf(waiting).forEach(Runnable::run);
    }
}
