package io.barnabas.seeds;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A latency that a test drives. A call waits for the end of the present round trip, and the test adds its load once for each. So
 * the number of calls in flight decides whether a follower gains, and the speed of the machine does not.
 */
public final class RoundTrips implements AutoCloseable {

    private static final long ROUND_TRIP_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private volatile CompletableFuture<Void> present = new CompletableFuture<>();

    /** Waits as a call does. */
    public void await() {
        present.join();
    }

    /** Lets one round trip pass, and returns whether a call has waited for it. */
    public boolean pass() {
        LockSupport.parkNanos(ROUND_TRIP_NS);
        CompletableFuture<Void> over = present;
        present = new CompletableFuture<>();
        boolean wasAwaited = over.getNumberOfDependents() > 0;
        over.complete(null);
        return wasAwaited;
    }

    /** Ends the latency. */
    @Override
    public void close() {
        present.complete(null);
    }
}
