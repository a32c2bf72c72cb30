package io.barnabas.tasks;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the periodic tasks of one node. No failure ends a task: it is logged, and the task runs again. {@code ArchitectureTest}
 * rejects periodic executors elsewhere, since those drop a task silently at its first exception.
 */
public final class TaskRunner {

    private final Set<RunningTask> running = ConcurrentHashMap.newKeySet();
    private final LongSupplier clockNs;
    private final long earlierErrors = InternalErrors.total().count();

    public TaskRunner() {
        this(System::nanoTime);
    }

    /** @param clockNs measures for how long tasks have failed or hung */
    TaskRunner(LongSupplier clockNs) {
        this.clockNs = clockNs;
    }

    /** Creates threads for tasks that share them with each other or with other work. Their owner shuts them down. */
    public static ScheduledExecutorService newThreads(String name, int count) {
        Thread.Builder threads = Thread.ofPlatform().daemon();
        ScheduledThreadPoolExecutor executor =
                new ScheduledThreadPoolExecutor(
                        count, (count == 1 ? threads.name(name) : threads.name(name + "-", 0)).factory()) {
                    // This executor keeps the exception of a task in a future, even for execute, which returns none.
                    @Override
                    protected void afterExecute(Runnable task, @Nullable Throwable thrown) {
                        if (task instanceof Future<?> future && future.state() == Future.State.FAILED) {
                            InternalErrors.uncaught(Thread.currentThread(), future.exceptionNow());
                        }
                    }
                };
        executor.setRemoveOnCancelPolicy(true);
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        return executor;
    }

    /** Starts a task on shared threads. It ends when it is stopped, or when they are shut down. */
    public RunningTask start(Task task, ScheduledExecutorService threads) {
        RunningTask started = new RunningTask(task, threads, clockNs);
        running.add(started);
        var _ = started.ended().thenRun(() -> running.remove(started));
        started.begin();
        return started;
    }

    /** Starts a task on a thread of its own, on which it may block. The thread ends with the task. */
    public RunningTask start(Task task, String threadName) {
        ScheduledExecutorService thread = newThreads(threadName, 1);
        RunningTask started = start(task, thread);
        var _ = started.ended().thenRun(thread::shutdown);
        return started;
    }

    /** Returns the tasks that keep failing or hang, by name. */
    public List<TaskProblem> problems() {
        return running.stream()
                .flatMap(task -> task.problem().stream())
                .sorted(Comparator.comparing(TaskProblem::task))
                .toList();
    }

    /** Returns the internal errors of this process since the node began to start. */
    public InternalErrors.Summary internalErrors() {
        InternalErrors.Summary total = InternalErrors.total();
        return new InternalErrors.Summary(total.count() - earlierErrors, total.last());
    }
}
