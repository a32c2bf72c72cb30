package io.barnabas.log;

import io.barnabas.tasks.Callbacks;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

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
        forEach(List.of(subject), _ -> isDiskHung.getAsBoolean(), _ -> step.run());
    }

    /** As {@link #run} for each subject, but with one thread for all. If that is left behind, it may later run beside the next. */
    public <T> void forEach(Collection<? extends T> subjects, Predicate<T> isDiskHung, Consumer<T> step) {
        Queue<T> left = new ConcurrentLinkedQueue<>(subjects);
        while (!left.isEmpty()) {
            AtomicReference<T> current = new AtomicReference<>();
            Runnable steps = () -> {
                for (T next = left.poll(); next != null; next = left.poll()) {
                    if (!isDiskHung.test(next) && running.add(next)) {
                        current.set(next);
                        try {
                            step.accept(next);
                        } finally {
                            running.remove(next);
                        }
                    }
                }
            };
            attempt(
                    steps,
                    () -> Optional.ofNullable(current.get()).filter(isDiskHung).isPresent());
        }
    }

    /**
     * Returns an executor whose running tasks give up their places in a pool when another disk begins to hang. The tasks
     * themselves must avoid the disks that hang already.
     */
    public Executor around(Executor pool, Supplier<List<Path>> hungDirectories) {
        return task -> pool.execute(() -> {
            List<Path> before = hungDirectories.get();
            attempt(task, () -> !before.containsAll(hungDirectories.get()));
        });
    }

    /** Runs a step, and waits until it ends or its disk hangs. The result completes when the step has ended. */
    public CompletableFuture<?> attempt(Runnable step, BooleanSupplier isDiskHung) {
        CompletableFuture<Boolean> ended =
                CompletableFuture.runAsync(step, threads).thenApply(_ -> true);
        while (!ended.copy()
                .completeOnTimeout(false, CHECK_MS, TimeUnit.MILLISECONDS)
                .join()) {
            if (isDiskHung.getAsBoolean()) {
                Callbacks.watch(ended);
                break;
            }
        }
        return ended;
    }

    public boolean isRunning(Object subject) {
        return running.contains(subject);
    }
}
