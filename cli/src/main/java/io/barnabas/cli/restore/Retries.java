package io.barnabas.cli.restore;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Pause;
import io.barnabas.cli.shared.ProgressWait;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.backup.read.BackupStore;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** The repetition of calls while the store or the cluster is away or busy. For any thread. */
final class Retries implements BackupStore.Retry {

    private static final Duration SILENCE = Duration.ofSeconds(2);
    private static final long REPORT_NS = Duration.ofSeconds(15).toNanos();

    private final Notes notes;
    private final AtomicLong reportedNs = new AtomicLong(System.nanoTime() - REPORT_NS);

    Retries(Notes notes) {
        this.notes = notes;
    }

    @Override
    public boolean pause(String cause, Duration failingFor) {
        if (failingFor.compareTo(ProgressWait.USUAL) > 0) {
            return false;
        }
        long last = reportedNs.get();
        if (failingFor.compareTo(SILENCE) > 0
                && System.nanoTime() - last > REPORT_NS
                && reportedNs.compareAndSet(last, System.nanoTime())) {
            notes.progress("retrying: " + cause);
        }
        Pause.ofMillis(Math.clamp(failingFor.toMillis() / 2, 50, 2_000));
        return true;
    }

    /** Returns the result of calls to the cluster, which may be repeated. */
    <T> T call(Supplier<T> calls) {
        long begunNs = System.nanoTime();
        while (true) {
            try {
                return calls.get();
            } catch (CommandFailedException e) {
                if (!e.isTransient() || !pause(Causes.message(e), Duration.ofNanos(System.nanoTime() - begunNs))) {
                    throw e;
                }
            }
        }
    }
}
