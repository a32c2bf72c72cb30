package io.barnabas.net.feature.copy.link.sync;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats a blocking step on a thread of its own, at intervals and on request. */
final class Repeater {

    private static final Logger LOG = LoggerFactory.getLogger(Repeater.class);

    private final Duration pause;
    private final Consumer<Boolean> step;
    private final Thread thread;
    private final BlockingQueue<CompletableFuture<Void>> requests = new LinkedBlockingQueue<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile boolean isStopped;

    /** @param step gets whether it runs on request */
    Repeater(String name, Duration pause, Consumer<Boolean> step) {
        this.pause = pause;
        this.step = step;
        this.thread = Thread.ofPlatform().daemon().name(name).unstarted(this::repeat);
    }

    void start() {
        thread.start();
    }

    private void repeat() {
        List<CompletableFuture<Void>> waiting = new ArrayList<>();
        try {
            while (!isStopped) {
                requests.drainTo(waiting);
                try {
                    step.accept(!waiting.isEmpty());
                } catch (RuntimeException | OutOfMemoryError e) {
                    LOG.error("{} failed; retrying in {} ms", thread.getName(), pause.toMillis(), e);
                }
                if (!isStopped) {
                    waiting.forEach(request -> request.complete(null));
                    waiting.clear();
                    CompletableFuture<Void> next = requests.poll(pause.toNanos(), TimeUnit.NANOSECONDS);
                    if (next != null) {
                        waiting.add(next);
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            isStopped = true;
            requests.drainTo(waiting);
            waiting.forEach(Repeater::refuse);
            ended.complete(null);
        }
    }

    /** Completes after a step that begins after this call; fails if the repeater stops before. */
    CompletableFuture<Void> runNow() {
        CompletableFuture<Void> request = new CompletableFuture<>();
        requests.add(request);
        if (isStopped) {
            refuse(request);
        }
        return request;
    }

    private static void refuse(CompletableFuture<Void> request) {
        request.completeExceptionally(
                new IllegalStateException("the link has changed, or another node leads the metadata quorum"));
    }

    /** Interrupts the step; completes when the thread has ended. */
    CompletableFuture<Void> stop() {
        isStopped = true;
        thread.interrupt();
        return ended;
    }
}
