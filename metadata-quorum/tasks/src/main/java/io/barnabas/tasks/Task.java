package io.barnabas.tasks;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A step that a {@link TaskRunner} repeats. The first run is at once, and runs never overlap.
 *
 * @param name what the step does, such as "checking the ISR", for the log and the status
 * @param pause the time between the end of a run and the next one; read after each run
 */
public record Task(String name, Supplier<Duration> pause, Step step, Options options) {

    /** One run of a task. */
    @FunctionalInterface
    public interface Step {
        void run() throws Exception;
    }

    /**
     * The less common properties, which the methods of {@link Task} set.
     *
     * @param requested runs instead of the step for {@link RunningTask#runNow}
     */
    public record Options(
            BooleanSupplier condition,
            Step otherwise,
            Step requested,
            Duration hangTimeout,
            boolean isDelayed,
            boolean isFixedRate) {}

    private static final Duration HANG_TIMEOUT = Duration.ofMinutes(2);

    public Task(String name, Duration pause, Step step) {
        this(name, () -> pause, step);
    }

    public Task(String name, Supplier<Duration> pause, Step step) {
        this(name, pause, step, new Options(() -> true, () -> {}, step, HANG_TIMEOUT, false, false));
    }

    /** Skips the step while a condition is false. */
    public Task onlyWhile(BooleanSupplier condition) {
        return onlyWhile(condition, options.otherwise);
    }

    /** Runs another step while a condition is false, such as one that releases what the task has held. */
    public Task onlyWhile(BooleanSupplier condition, Step otherwise) {
        return with(new Options(
                condition, otherwise, options.requested, options.hangTimeout, options.isDelayed, options.isFixedRate));
    }

    /** Runs another step for {@link RunningTask#runNow}. */
    public Task onRequest(Step requested) {
        return with(new Options(
                options.condition,
                options.otherwise,
                requested,
                options.hangTimeout,
                options.isDelayed,
                options.isFixedRate));
    }

    /** Sets the time after which a run that was due and has not ended is reported. The default is two minutes. */
    public Task hangsAfter(Duration timeout) {
        return with(new Options(
                options.condition,
                options.otherwise,
                options.requested,
                timeout,
                options.isDelayed,
                options.isFixedRate));
    }

    /** Pauses before the first run too. */
    public Task delayed() {
        return with(new Options(
                options.condition,
                options.otherwise,
                options.requested,
                options.hangTimeout,
                true,
                options.isFixedRate));
    }

    /** Counts the pause from the time at which a run was due, for a task whose runs serve as a clock. */
    public Task atFixedRate() {
        return with(new Options(
                options.condition, options.otherwise, options.requested, options.hangTimeout, options.isDelayed, true));
    }

    private Task with(Options changed) {
        return new Task(name, pause, step, changed);
    }
}
