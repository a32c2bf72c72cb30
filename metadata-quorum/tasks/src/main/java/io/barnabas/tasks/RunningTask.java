package io.barnabas.tasks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** A task that a {@link TaskRunner} has started. For any thread. */
public final class RunningTask {

    private static final Logger LOG = LoggerFactory.getLogger(TaskRunner.class);

    /** A task with a longer pause is tried again after this time. */
    private static final Duration RETRY = Duration.ofSeconds(10);

    /** A task keeps failing when it has failed so often in a row, over at least {@link #FAILING_NS}. */
    private static final int FAILURES = 3;

    private static final long FAILING_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long LOG_PAUSE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int MAX_ERROR_LENGTH = 300;

    private final Task task;
    private final ScheduledExecutorService threads;
    private final LongSupplier clockNs;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    // All other fields are guarded by this object.
    private final List<CompletableFuture<Void>> requests = new ArrayList<>();
    private @Nullable Future<?> next;

    /** Identifies the scheduled run, since a cancelled one may have begun already. */
    private long generation;

    private long dueNs;
    private @Nullable Thread runner;
    private boolean isStopped;
    private int failures;
    private long failingSinceNs;
    private long loggedNs;
    private String error = "";

    RunningTask(Task task, ScheduledExecutorService threads, LongSupplier clockNs) {
        this.task = task;
        this.threads = threads;
        this.clockNs = clockNs;
        this.loggedNs = clockNs.getAsLong() - LOG_PAUSE_NS;
    }

    void begin() {
        long delayNs = task.options().isDelayed() ? task.pause().get().toNanos() : 0;
        synchronized (this) {
            schedule(delayNs);
        }
        endIfStopped();
    }

    CompletableFuture<Void> ended() {
        return ended;
    }

    /** Completes after a run that begins after this call. Fails if that run fails, or if the task stops before it has ended. */
    public CompletableFuture<Void> runNow() {
        CompletableFuture<Void> request = new CompletableFuture<>();
        synchronized (this) {
            requests.add(request);
            if (runner == null && requests.size() == 1) {
                schedule(0);
            }
        }
        endIfStopped();
        return request;
    }

    /** Ends the task after its present run, and completes then. */
    public CompletableFuture<Void> stop() {
        return stop(false);
    }

    /** Also interrupts the present run. Not for a step that uses file channels, since an interrupt closes them. */
    public CompletableFuture<Void> interrupt() {
        return stop(true);
    }

    private CompletableFuture<Void> stop(boolean interrupts) {
        synchronized (this) {
            isStopped = true;
            cancelNext();
            if (interrupts && runner != null) {
                runner.interrupt();
            }
        }
        endIfStopped();
        return ended.copy();
    }

    private void cancelNext() {
        generation++;
        if (next != null) {
            next.cancel(false);
        }
    }

    private void schedule(long delayNs) {
        cancelNext();
        if (isStopped) {
            return;
        }
        long scheduled = generation;
        dueNs = clockNs.getAsLong() + delayNs;
        try {
            next = threads.schedule(() -> run(scheduled), delayNs, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException _) {
            isStopped = true;
        }
    }

    private void run(long scheduled) {
        List<CompletableFuture<Void>> served;
        synchronized (this) {
            if (scheduled != generation) {
                return;
            }
            runner = Thread.currentThread();
            served = List.copyOf(requests);
            requests.clear();
        }
        Throwable failure = null;
        Duration pause = RETRY;
        try {
            try {
                step(!served.isEmpty()).run();
            } finally {
                pause = task.pause().get();
            }
        } catch (Throwable e) {
            failure = e;
        }
        Throwable outcome = finish(failure, pause);
        served.forEach(request -> complete(request, outcome));
        endIfStopped();
    }

    private Task.Step step(boolean isRequested) {
        Task.Options options = task.options();
        if (!options.condition().getAsBoolean()) {
            return options.otherwise();
        }
        return isRequested ? options.requested() : task.step();
    }

    /** Schedules the next run, and returns the failure for those who have requested this one. */
    private synchronized @Nullable Throwable finish(@Nullable Throwable failure, Duration pause) {
        runner = null;
        if (isStopped || threads.isShutdown()) {
            isStopped = true;
            // The interrupt was meant for this task, and not for the next work of the thread.
            Thread.interrupted();
            LOG.debug("{} has stopped", task.name(), failure);
            return stopped();
        }
        long pauseNs = failure == null ? pause.toNanos() : Math.min(pause.toNanos(), RETRY.toNanos());
        long lateNs = task.options().isFixedRate() ? clockNs.getAsLong() - dueNs : 0;
        schedule(requests.isEmpty() ? pauseNs - lateNs : 0);
        if (failure != null) {
            failed(failure);
        } else if (failures > 0) {
            LOG.atLevel(failures >= FAILURES ? Level.INFO : Level.DEBUG).log("{} works again", task.name());
            failures = 0;
        }
        return failure;
    }

    private void failed(Throwable failure) {
        long nowNs = clockNs.getAsLong();
        failingSinceNs = failures == 0 ? nowNs : failingSinceNs;
        failures = Math.min(failures + 1, FAILURES);
        String text = failure.toString();
        error = text.substring(0, Math.min(text.length(), MAX_ERROR_LENGTH));
        if (!InternalErrors.reportIfUnexpected(task.name(), failure) && nowNs - loggedNs >= LOG_PAUSE_NS) {
            loggedNs = nowNs;
            LOG.warn("{} failed, and will be retried", task.name(), failure);
        }
    }

    /** Completes futures outside the lock, since their dependents may stop other tasks. */
    private void endIfStopped() {
        List<CompletableFuture<Void>> refused;
        synchronized (this) {
            isStopped |= threads.isShutdown();
            if (!isStopped || runner != null) {
                return;
            }
            cancelNext();
            refused = List.copyOf(requests);
            requests.clear();
        }
        refused.forEach(request -> complete(request, stopped()));
        ended.complete(null);
    }

    private Throwable stopped() {
        return new NotAvailableException(task.name() + " has stopped");
    }

    private static void complete(CompletableFuture<Void> request, @Nullable Throwable failure) {
        if (failure == null) {
            request.complete(null);
        } else {
            request.completeExceptionally(failure);
        }
    }

    /** A run that cannot begin, because other work holds its thread, counts as hanging too. */
    synchronized Optional<TaskProblem> problem() {
        long nowNs = clockNs.getAsLong();
        if (isStopped || threads.isShutdown()) {
            return Optional.empty();
        }
        if (nowNs - dueNs >= task.options().hangTimeout().toNanos()) {
            return Optional.of(new TaskProblem(task.name(), TimeUnit.NANOSECONDS.toMillis(nowNs - dueNs), null));
        }
        return failures >= FAILURES && nowNs - failingSinceNs >= FAILING_NS
                ? Optional.of(
                        new TaskProblem(task.name(), TimeUnit.NANOSECONDS.toMillis(nowNs - failingSinceNs), error))
                : Optional.empty();
    }
}
