package io.barnabas.cli.shared;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Waits for a condition that may take long on a busy or small machine, and reports every few seconds what it waits for, less
 * often after a minute.
 *
 * @param limit the longest time to wait
 * @param tell receives the reports
 */
public record ProgressWait(Duration limit, Consumer<String> tell) {

    /** Long enough for a cluster that gets a tenth of a processor and reads its logs after a crash. */
    public static final Duration USUAL = Duration.ofMinutes(10);

    private static final Duration SILENCE = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(20);

    /**
     * Waits until the condition holds.
     *
     * @param what describes what the command waits for; called only when there is a report
     * @return false when the limit has passed
     */
    public boolean await(BooleanSupplier condition, Supplier<String> what) {
        long beginNs = System.nanoTime();
        AtomicReference<Duration> reportDue = new AtomicReference<>(SILENCE);
        return Pause.WAITS.until(limit, POLL, () -> {
            boolean holds = condition.getAsBoolean();
            Duration waited = Duration.ofNanos(System.nanoTime() - beginNs);
            if (!holds && waited.compareTo(reportDue.get()) > 0 && waited.compareTo(limit) < 0) {
                reportDue.set(waited.plusMillis(Math.max(SILENCE.toMillis(), waited.toMillis() / 4)));
                tell.accept("after " + waited.toSeconds() + " s, still waiting for " + what.get());
            }
            return holds;
        });
    }

    /**
     * Waits until the condition holds.
     *
     * @param what describes what the command waits for
     * @throws CommandFailedException when the limit has passed
     */
    public void require(String what, BooleanSupplier condition) {
        if (!await(condition, () -> what)) {
            throw new CommandFailedException("timed out after " + limit.toSeconds() + " s waiting for " + what);
        }
    }
}
