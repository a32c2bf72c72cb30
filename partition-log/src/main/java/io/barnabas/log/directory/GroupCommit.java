package io.barnabas.log.directory;

import io.barnabas.tasks.InternalErrors;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Writes changes in order on a thread of its own. All that arrive during one write share the next one, and its sync. Futures
 * complete on that thread, so their dependants must not wait for another change.
 */
final class GroupCommit<T> implements AutoCloseable {

    /** Makes changes durable. */
    @FunctionalInterface
    interface Writer<T> {
        void write(List<T> changes) throws IOException;
    }

    private final Writer<T> writer;
    private final Thread thread;
    private List<T> changes = new ArrayList<>();
    private List<CompletableFuture<Void>> waiting = new ArrayList<>();
    private boolean closed;

    GroupCommit(String threadName, Writer<T> writer) {
        this.writer = writer;
        this.thread = Thread.ofPlatform().daemon().name(threadName).start(this::run);
    }

    /** Queues changes for the same write; completes when they and all earlier ones are durable. */
    synchronized CompletableFuture<Void> add(List<T> together) {
        if (closed) {
            return CompletableFuture.failedFuture(new IOException(thread.getName() + " is closed"));
        }
        CompletableFuture<Void> done = new CompletableFuture<>();
        changes.addAll(together);
        waiting.add(done);
        notifyAll();
        return done;
    }

    private void run() {
        while (true) {
            List<T> taken;
            List<CompletableFuture<Void>> done;
            synchronized (this) {
                while (waiting.isEmpty()) {
                    if (closed) {
                        return;
                    }
                    try {
                        wait();
                    } catch (InterruptedException e) {
                        closed = true;
                    }
                }
                taken = changes;
                done = waiting;
                changes = new ArrayList<>();
                waiting = new ArrayList<>();
            }
            write(taken, done);
        }
    }

    private void write(List<T> taken, List<CompletableFuture<Void>> done) {
        try {
            if (!taken.isEmpty()) {
                writer.write(taken);
            }
            done.forEach(each -> each.complete(null));
        } catch (IOException | RuntimeException e) {
            InternalErrors.reportIfUnexpected("storing the state of replicas", e);
            done.forEach(each -> each.completeExceptionally(e));
        }
    }

    /** Waits for a change, and throws the failure of its write. */
    static void await(CompletableFuture<Void> change) throws IOException {
        Throwable failure = change.handle((done, error) -> error).join();
        if (failure != null) {
            Throwable cause = change.exceptionNow();
            throw new IOException(cause.getMessage(), cause);
        }
    }

    /** Writes the queued changes, and refuses later ones. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
