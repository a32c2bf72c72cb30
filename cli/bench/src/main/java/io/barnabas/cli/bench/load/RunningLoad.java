package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Latencies;
import io.barnabas.cli.bench.rules.NodeUsage;
import io.barnabas.cli.bench.rules.Slices;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.bench.rules.WorkDone;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Pause;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Workers that repeat a unit of work, each on a thread of its own, without a break between the warm-up and the
 * measurement. The first failure of any worker ends the load, and is thrown to the caller.
 */
public final class RunningLoad implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final long CHECK_MS = 20;

    private final BenchNodes nodes;
    private final List<Tally> tallies = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private volatile boolean isStopping;

    /** Works for as long as {@link Tally#isRunning}. */
    @FunctionalInterface
    public interface Worker {
        void run(Tally tally) throws IOException;
    }

    /** Counts and times the work of one worker. As a listener, it counts each acknowledgement as a unit. */
    public final class Tally implements BenchSender.Listener {

        private Latencies latencies = new Latencies();
        private long units;
        private volatile boolean hasBegun;

        public boolean isRunning() {
            return !isStopping && failure.get() == null;
        }

        /** Counts units that were completed together, after that time. */
        public synchronized void add(int count, long latencyNanos) {
            units += count;
            latencies.record(latencyNanos);
            hasBegun = true;
        }

        @Override
        public void acknowledged(long dueNanos, long nowNanos, int size) {
            add(1, nowNanos - dueNanos);
        }

        @Override
        public void failed(Exception cause) {
            failure.compareAndSet(null, cause);
        }

        /** Returns a listener that counts nothing, for a producer whose records are counted by their consumers. */
        public BenchSender.Listener uncounted() {
            return new BenchSender.Listener() {
                @Override
                public void acknowledged(long dueNanos, long nowNanos, int size) {
                    hasBegun = true;
                }

                @Override
                public void failed(Exception cause) {
                    Tally.this.failed(cause);
                }
            };
        }

        /** Moves the latencies so far to {@code all}, and returns the units so far. */
        private synchronized long drainTo(Latencies all) {
            long drained = units;
            all.add(latencies);
            latencies = new Latencies();
            units = 0;
            return drained;
        }
    }

    public RunningLoad(BenchNodes nodes, List<Worker> workers) {
        this.nodes = nodes;
        for (Worker worker : workers) {
            Tally tally = new Tally();
            tallies.add(tally);
            threads.add(Thread.ofPlatform()
                    .daemon()
                    .name("bench-load-" + threads.size())
                    .uncaughtExceptionHandler((_, cause) -> failure.compareAndSet(null, cause))
                    .start(() -> {
                        try {
                            worker.run(tally);
                        } catch (IOException e) {
                            tally.failed(e);
                        }
                    }));
        }
    }

    /** Waits until each worker has completed a unit, and then until the nodes are warm. */
    public WarmUp.Outcome warmUp(WarmUp warmUp) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        BooleanSupplier isStarting = () -> tallies.stream().anyMatch(tally -> !tally.hasBegun);
        waitWhile(() -> isStarting.getAsBoolean() && System.nanoTime() - deadline < 0);
        if (isStarting.getAsBoolean()) {
            throw new CommandFailedException("a client has completed no work within " + TIMEOUT.toSeconds() + " s");
        }
        return LoadWatch.warmUp(warmUp, nodes, proceed -> {
            waitWhile(proceed);
            return true;
        });
    }

    /** Returns the work that is completed in that time, from now. */
    public WorkDone measure(Duration time) {
        List<WorkDone.Slice> slices = new ArrayList<>();
        drainTo(new Latencies());
        long begun = System.nanoTime();
        long sliceBegun = begun;
        NodeUsage before = nodes.usage();
        for (long second = 0; second < time.toSeconds(); second += Slices.SECONDS) {
            long end = begun
                    + Duration.ofSeconds(Math.min(second + Slices.SECONDS, time.toSeconds()))
                            .toNanos();
            waitWhile(() -> System.nanoTime() - end < 0);
            Latencies latencies = new Latencies();
            long units = drainTo(latencies);
            long now = System.nanoTime();
            NodeUsage after = nodes.usage();
            slices.add(new WorkDone.Slice(Duration.ofNanos(now - sliceBegun), units, latencies, before, after));
            sliceBegun = now;
            before = after;
            if (!nodes.hasDiskSpace()) {
                throw new CommandFailedException("the nodes' disk is nearly full; free some space, or lower --seconds");
            }
        }
        if (slices.stream().allMatch(slice -> slice.units() == 0)) {
            throw new CommandFailedException("no work was completed in " + time.toSeconds() + " s");
        }
        return new WorkDone(slices);
    }

    /** Returns the latencies of the work that was completed since the last call. */
    public Latencies drain() {
        requireNoFailure();
        Latencies latencies = new Latencies();
        drainTo(latencies);
        return latencies;
    }

    private long drainTo(Latencies all) {
        return tallies.stream().mapToLong(tally -> tally.drainTo(all)).sum();
    }

    private void waitWhile(BooleanSupplier condition) {
        while (failure.get() == null && condition.getAsBoolean()) {
            Pause.ofMillis(CHECK_MS);
        }
        requireNoFailure();
    }

    private void requireNoFailure() {
        Throwable cause = failure.get();
        if (cause != null) {
            throw new CommandFailedException(Failures.line(cause), cause);
        }
    }

    /** Stops the workers, and fails if one of them has failed or does not stop. */
    @Override
    public void close() {
        isStopping = true;
        if (!Pause.WAITS.until(
                TIMEOUT, Duration.ofMillis(CHECK_MS), () -> threads.stream().noneMatch(Thread::isAlive))) {
            threads.forEach(Thread::interrupt);
            throw new CommandFailedException("a client did not stop within " + TIMEOUT.toSeconds() + " s");
        }
        requireNoFailure();
    }
}
