package io.barnabas.net.feature.share.partition;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionReplica.Registration;
import io.barnabas.tasks.Callbacks;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.IsolationLevel;

/** The fetches that found nothing in a {@link SharedPartition}. They are woken one by one, in order. Guarded by its lock. */
final class WaitingFetches {

    private final PartitionReplica replica;
    private final Runnable onGrowth;
    private final Deque<Runnable> waiters = new ArrayDeque<>();

    /** Whether the log will report that it has grown. */
    private boolean watching;

    private Optional<Registration> growth = Optional.empty();

    /** @param onGrowth takes the lock and calls {@link #grown} */
    WaitingFetches(PartitionReplica replica, Runnable onGrowth) {
        this.replica = replica;
        this.onGrowth = onGrowth;
    }

    void add(Runnable wake) {
        waiters.add(wake);
    }

    void remove(Runnable wake) {
        waiters.remove(wake);
    }

    boolean isEmpty() {
        return waiters.isEmpty();
    }

    /** Wakes the fetch that has waited longest if an offset can be read, and otherwise watches the log for it. */
    void offer(long offset, IsolationLevel isolation) {
        if (offset < replica.offsets().limit(isolation)) {
            waiters.remove().run();
        } else if (!watching) {
            watching = true;
            // On another thread, so that the log does not wait for a fetch that holds the lock.
            growth = Optional.of(
                    replica.whenAbove(offset, isolation, () -> Callbacks.watch(CompletableFuture.runAsync(onGrowth))));
        }
    }

    void grown() {
        watching = false;
    }

    void wakeAll() {
        List<Runnable> all = List.copyOf(waiters);
        waiters.clear();
        all.forEach(Runnable::run);
    }

    void stopWatching() {
        growth.ifPresent(Registration::close);
    }
}
