package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Latencies;
import io.barnabas.cli.bench.rules.Rates;
import io.barnabas.cli.bench.rules.Slices;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import java.util.Collection;
import java.util.Optional;

/** Counts and times acknowledgements. Each sender has its own instance, so its lock is nearly always free. */
public final class Acknowledgements implements BenchSender.Listener {

    private final long begun;
    private final Slices latencies = new Slices();
    private final Rates rates = new Rates();
    private long failed;
    private Optional<Exception> firstFailure = Optional.empty();

    /** Creates a counter for a measurement that began at that {@link System#nanoTime}. */
    public Acknowledgements(long begun) {
        this.begun = begun;
    }

    /** Adds up the acknowledgements of all senders; fails when a record was not acknowledged. */
    static Acknowledgements all(long begun, Collection<Acknowledgements> parts) {
        Acknowledgements all = new Acknowledgements(begun);
        parts.forEach(all::add);
        all.requireNoneFailed();
        return all;
    }

    private void add(Acknowledgements part) {
        synchronized (part) {
            latencies.add(part.latencies);
            rates.add(part.rates);
            failed += part.failed;
            firstFailure = firstFailure.or(() -> part.firstFailure);
        }
    }

    @Override
    public synchronized void acknowledged(long dueNanos, long nowNanos, int size) {
        latencies.record(nowNanos - begun, nowNanos - dueNanos);
        rates.add(nowNanos - begun, size);
    }

    @Override
    public synchronized void failed(Exception failure) {
        failed++;
        firstFailure = firstFailure.or(() -> Optional.of(failure));
    }

    public synchronized void requireNoneFailed() {
        firstFailure.ifPresent(failure -> {
            throw new CommandFailedException(
                    failed + " of " + (failed + rates.records()) + " records were not acknowledged: "
                            + Failures.line(failure),
                    failure);
        });
    }

    public Latencies latencies() {
        return latencies.all();
    }

    Slices slices() {
        return latencies;
    }

    Rates rates() {
        return rates;
    }
}
