package io.barnabas.log.compact;

import io.barnabas.log.CleanerConfig;
import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.HangGuard;
import io.barnabas.log.ThreadPools;
import io.barnabas.log.TimeOfDay;
import io.barnabas.log.rules.CleanPlan;
import io.barnabas.log.segment.CorruptLogException;
import io.barnabas.tasks.InternalErrors;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks for the logs of a node that are due for compaction, and has a few threads clean them, the dirtiest first. */
public final class CleanerThread implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CleanerThread.class);
    private static final long STOP_TIMEOUT_MS = 10_000;
    private static final long BACKOFF_STEP_MS = 1_000;
    /** The number of backoffs for which a log rests after its cleaning has failed. */
    private static final int FAILED_BACKOFFS = 20;

    private final Supplier<CleanerConfig> config;
    private final Supplier<? extends Collection<? extends CleanableLog>> logs;
    private final TimeOfDay time;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final int threads;
    private final Supplier<LogCleaner> newCleaner;
    private final Queue<LogCleaner> idleCleaners;

    private final HangGuard guard = new HangGuard("log-cleaning");

    private final Executor workers;
    private final Map<String, Long> restUntilMs = new ConcurrentHashMap<>();
    private final Thread thread;
    private final AtomicLong cleanings = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private volatile Round round = Round.NONE;

    private record Round(long dirtyBytes, long begunNs, long earlierBytes, long earlierMs) {
        static final Round NONE = new Round(0, 0, 0, 0);

        long elapsedMs() {
            return dirtyBytes == 0 ? 0 : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNs);
        }

        Round next(long nowDirty) {
            return nowDirty == 0 ? NONE : new Round(nowDirty, System.nanoTime(), dirtyBytes, elapsedMs());
        }
    }

    /**
     * @param threads how many logs may be cleaned at a time
     * @param decompression memory for decompressing batches
     * @param logs the logs that may be due, asked for before each pass; logs whose topics are not compacted may be among them
     * @param time the cluster's time; nothing is cleaned while it is unknown
     */
    public CleanerThread(
            int threads,
            Supplier<CleanerConfig> config,
            DecompressionBudget decompression,
            Supplier<? extends Collection<? extends CleanableLog>> logs,
            TimeOfDay time) {
        this.config = config;
        this.logs = logs;
        this.time = time;
        IoThrottle throttle = new IoThrottle(() -> config.get().ioMaxBytesPerSecond(), System::nanoTime, this::rest);
        this.threads = threads;
        this.idleCleaners = new ArrayBlockingQueue<>(threads);
        this.newCleaner =
                () -> new LogCleaner(() -> config.get().dedupeBufferBytes(), decompression, throttle, this::isStopped);
        this.workers = ThreadPools.onDemand("log-cleaner", threads);
        this.thread = Thread.ofPlatform().name("log-cleaner").daemon().unstarted(this::run);
    }

    /** Starts the thread, unless {@code log.cleaner.enable} is off. */
    public void start() {
        if (config.get().enabled()) {
            thread.start();
        }
    }

    /** The work done so far. */
    public CleanerStatus status() {
        return new CleanerStatus(cleanings.get(), failures.get());
    }

    /** The work that is under way. */
    public CompactionBacklog backlog() {
        Round now = round;
        return new CompactionBacklog(now.dirtyBytes(), now.elapsedMs(), now.earlierBytes(), now.earlierMs());
    }

    private void run() {
        while (!isStopped()) {
            boolean worked = false;
            try {
                worked = cleanDue();
            } catch (RuntimeException e) {
                if (!InternalErrors.reportIfUnexpected("the log cleaner", e)) {
                    LOG.warn("looking for logs to clean failed and will be retried", e);
                }
            }
            if (!worked) {
                round = Round.NONE;
                backOff();
            }
        }
    }

    /** Rests for {@code log.cleaner.backoff.ms}, which may be shortened meanwhile. */
    private void backOff() {
        for (long restedMs = 0; restedMs < config.get().backoffMs() && !isStopped(); restedMs += BACKOFF_STEP_MS) {
            rest(TimeUnit.MILLISECONDS.toNanos(
                    Math.min(BACKOFF_STEP_MS, config.get().backoffMs() - restedMs)));
        }
    }

    private record Due(CleanableLog log, CleanPlan plan) {}

    /** Cleans each log that is due now once; returns whether there were any. */
    private boolean cleanDue() {
        long now = time.expiryMs();
        if (now == TimeOfDay.UNKNOWN) {
            return false;
        }
        restUntilMs.values().removeIf(until -> until <= now);
        List<Due> due = new ArrayList<>();
        for (CleanableLog log : logs.get()) {
            duePlan(log, now).ifPresent(plan -> due.add(new Due(log, plan)));
        }
        due.sort(
                Comparator.comparingDouble((Due one) -> one.plan().dirtyRatio()).reversed());
        round = round.next(
                due.stream().mapToLong(one -> one.plan().dirtyBytes()).sum());
        Queue<Due> left = new ConcurrentLinkedQueue<>(due);
        CompletableFuture.allOf(due.stream()
                        .limit(threads)
                        .map(_ -> CompletableFuture.runAsync(() -> cleanNext(left), workers))
                        .toArray(CompletableFuture[]::new))
                .join();
        return !due.isEmpty();
    }

    private void cleanNext(Queue<Due> left) {
        for (Due next = left.poll(); next != null; next = left.poll()) {
            long begunMs = time.expiryMs();
            if (isStopped() || begunMs == TimeOfDay.UNKNOWN) {
                return;
            }
            // The log and its settings may have changed while others were cleaned.
            CleanableLog log = next.log();
            duePlan(log, begunMs).ifPresent(plan -> cleanUnlessHung(log, plan, begunMs));
        }
    }

    /** A cleaning on a hung disk keeps its cleaner, so the next one gets a new one. */
    private void cleanUnlessHung(CleanableLog log, CleanPlan plan, long nowMs) {
        guard.run(log.name(), log::isDiskHung, () -> {
            LogCleaner cleaner = Objects.requireNonNullElseGet(idleCleaners.poll(), newCleaner);
            clean(cleaner, log, plan, nowMs);
            idleCleaners.offer(cleaner);
        });
    }

    private Optional<CleanPlan> duePlan(CleanableLog log, long nowMs) {
        if (!log.isOpen()
                || log.isDiskHung()
                || guard.isRunning(log.name())
                || !log.config().compaction().enabled()
                || log.config().holdsDeletions()
                || restUntilMs.containsKey(log.name())) {
            return Optional.empty();
        }
        CleanPlan plan = LogCleaner.plan(log, nowMs);
        if (!plan.due() && LogCleaner.planAfterSnapshot(log, nowMs).due()) {
            log.requestSnapshot();
        }
        return Optional.of(plan).filter(CleanPlan::due);
    }

    private void clean(LogCleaner cleaner, CleanableLog log, CleanPlan plan, long nowMs) {
        try {
            Optional<LogCleaner.Report> report = cleaner.clean(log, plan, nowMs);
            if (report.isPresent()) {
                cleaned(log, plan, report.get(), nowMs);
            } else {
                restUntilMs.put(log.name(), nowMs + config.get().backoffMs());
            }
        } catch (InterruptedIOException e) {
            LOG.debug("{}: {}", log.name(), e.getMessage());
        } catch (IOException | RuntimeException e) {
            if (log.isWithdrawn()) {
                LOG.debug("{}: cleaning ended because the log was closed", log.name(), e);
            } else {
                failed(log, e, nowMs);
            }
        }
    }

    private void cleaned(CleanableLog log, CleanPlan plan, LogCleaner.Report report, long startMs) {
        long end = time.nowMs();
        cleanings.incrementAndGet();
        LOG.info(
                "{}: cleaned offsets {} to {} in {} and {} ms: kept {} of {} records and {} of {}"
                        + " bytes, in {} of {} segments",
                log.name(),
                plan.fromOffset(),
                report.cleanedTo(),
                report.passes() == 1 ? "1 pass" : report.passes() + " passes",
                end - startMs,
                report.recordsKept(),
                report.recordsRead(),
                report.bytesKept(),
                report.bytesRead(),
                report.segmentsAfter(),
                report.segmentsBefore());
    }

    private void failed(CleanableLog log, Exception cause, long nowMs) {
        failures.incrementAndGet();
        restUntilMs.put(log.name(), nowMs + FAILED_BACKOFFS * config.get().backoffMs());
        if (cause instanceof CorruptLogException) {
            log.failed("compaction found that " + cause.getMessage(), cause);
            return;
        }
        log.cleaningFailed(cause);
        if (!InternalErrors.reportIfUnexpected("compacting " + log.name(), cause)) {
            LOG.warn("{}: cleaning failed; the log is unchanged and cleaning will be retried later", log.name(), cause);
        }
    }

    private boolean isStopped() {
        return stopped.getCount() == 0;
    }

    private void rest(long nanos) {
        try {
            if (stopped.await(nanos, TimeUnit.NANOSECONDS)) {
                LOG.debug("the log cleaner is stopping");
            }
        } catch (InterruptedException e) {
            stopped.countDown();
        }
    }

    /** Lets the thread end soon, without waiting for it. */
    public void stop() {
        stopped.countDown();
    }

    /** Stops the thread soon; a cleaning that goes on is abandoned. */
    @Override
    public void close() {
        stop();
        try {
            if (thread.isAlive() && !thread.join(Duration.ofMillis(STOP_TIMEOUT_MS))) {
                LOG.warn("the log cleaner did not stop within {} ms", STOP_TIMEOUT_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
