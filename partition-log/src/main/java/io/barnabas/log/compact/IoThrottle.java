package io.barnabas.log.compact;

import java.util.concurrent.locks.LockSupport;
import java.util.function.DoubleSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** Limits the rate of reads and writes. */
public final class IoThrottle {

    /** No limit. */
    public static final IoThrottle NONE = new IoThrottle(Double.MAX_VALUE, () -> 0, nanos -> {});

    /** The shortest wait; shorter ones are added up. */
    private static final long SHORTEST_REST_NANOS = 20_000_000;

    /** The longest wait after which a changed rate is noticed. */
    private static final long LONGEST_REST_NANOS = 1_000_000_000;

    private final DoubleSupplier bytesPerSecond;
    private final LongSupplier nanos;
    private final LongConsumer rest;
    private long paidUntil;
    private boolean used;

    /**
     * @param nanos a clock of nanoseconds, from any start
     * @param rest waits for a number of nanoseconds
     */
    public IoThrottle(double bytesPerSecond, LongSupplier nanos, LongConsumer rest) {
        this(() -> bytesPerSecond, nanos, rest);
    }

    /** Creates a throttle whose rate may change; 0 is no limit. */
    public IoThrottle(DoubleSupplier bytesPerSecond, LongSupplier nanos, LongConsumer rest) {
        this.bytesPerSecond = bytesPerSecond;
        this.nanos = nanos;
        this.rest = rest;
    }

    /** Returns a throttle that blocks the calling thread; 0 for no limit. */
    public static IoThrottle of(DoubleSupplier bytesPerSecond) {
        return new IoThrottle(bytesPerSecond, System::nanoTime, LockSupport::parkNanos);
    }

    /** Counts bytes that were read or written, and waits when the rate was exceeded. */
    public synchronized void used(long bytes) {
        double rate = bytesPerSecond.getAsDouble();
        double cost = rate == 0 ? 0 : bytes / rate * 1e9;
        if (cost < 1) {
            return;
        }
        long now = nanos.getAsLong();
        if (!used || paidUntil - now < 0) {
            paidUntil = now;
            used = true;
        }
        paidUntil += (long) cost;
        for (long left = paidUntil - now; left >= SHORTEST_REST_NANOS && used; left -= LONGEST_REST_NANOS) {
            rest.accept(Math.min(left, LONGEST_REST_NANOS));
            used = rate == bytesPerSecond.getAsDouble();
        }
    }
}
