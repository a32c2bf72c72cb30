package io.barnabas.cli.restore;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Pause;
import io.barnabas.cli.shared.ProgressWait;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.Waits;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** The repetition of calls while the store or the cluster is away or busy. For any thread. */
final class RestoreBackoff implements Waits.Backoff {

    private static final Duration SILENCE = Duration.ofSeconds(2);
    private static final long REPORT_NS = Duration.ofSeconds(15).toNanos();

    private final Notes notes;
    private final AtomicLong reportedNs = new AtomicLong(System.nanoTime() - REPORT_NS);

    RestoreBackoff(Notes notes) {
        this.notes = notes;
    }

    @Override
    public Optional<Duration> after(Exception failure, int attempts, Duration failingFor) {
        report(Causes.message(failure), failingFor);
        return after(failingFor);
    }

    /** Waits before the next attempt; returns false to give up. */
    boolean pause(String cause, Duration failingFor) {
        report(cause, failingFor);
        Optional<Duration> pause = after(failingFor);
        pause.ifPresent(Pause::of);
        return pause.isPresent();
    }

    private static Optional<Duration> after(Duration failingFor) {
        return failingFor.compareTo(ProgressWait.USUAL) > 0
                ? Optional.empty()
                : Optional.of(Duration.ofMillis(Math.clamp(failingFor.toMillis() / 2, 50, 2_000)));
    }

    private void report(String cause, Duration failingFor) {
        long last = reportedNs.get();
        if (failingFor.compareTo(SILENCE) > 0
                && after(failingFor).isPresent()
                && System.nanoTime() - last > REPORT_NS
                && reportedNs.compareAndSet(last, System.nanoTime())) {
            notes.progress("retrying: " + cause);
        }
    }

    /** Returns the result of calls to the cluster, which may be repeated. */
    <T> T call(Supplier<T> calls) {
        return Pause.WAITS.retry(
                (failure, attempts, failingFor) ->
                        failure instanceof CommandFailedException failed && failed.isTransient()
                                ? after(failure, attempts, failingFor)
                                : Optional.empty(),
                calls::get);
    }
}
