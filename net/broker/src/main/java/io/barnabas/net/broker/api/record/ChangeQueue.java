package io.barnabas.net.broker.api.record;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of a session whose replicas have changed, and the fetch that waits for one. Replicas add to it in the middle
 * of replication, so it takes no lock, and any number of changes wake the fetch once.
 */
final class ChangeQueue<T> {

    private final Queue<T> changed = new ConcurrentLinkedQueue<>();
    private final AtomicReference<@Nullable Runnable> waiter = new AtomicReference<>();

    void add(T partition) {
        changed.add(partition);
        wake();
    }

    @Nullable
    T poll() {
        return changed.poll();
    }

    /** Calls {@code wake} once, as soon as the queue is not empty. */
    void await(Runnable wake) {
        waiter.set(wake);
        if (!changed.isEmpty()) {
            wake();
        }
    }

    /** Wakes the waiter, if there is one. */
    void wake() {
        Runnable waiting = waiter.get();
        if (waiting != null && waiter.compareAndSet(waiting, null)) {
            waiting.run();
        }
    }

    void removeWaiter() {
        waiter.set(null);
    }
}
