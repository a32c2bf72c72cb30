package io.barnabas.log.tier;

import java.io.InterruptedIOException;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A limit on the heap that concurrent work holds. A reservation counts for at least a fixed share, which limits their number, and
 * for at most the whole budget, so that work of any size can run alone. For any thread.
 */
public final class HeapBudget {
    private static final int SHARES_PER_HOLDER = 64;

    private final long bytes;
    private final int shares;
    private final Semaphore free;

    /** @param holders the most reservations at a time */
    public HeapBudget(long bytes, int holders) {
        this.bytes = bytes;
        this.shares = holders * SHARES_PER_HOLDER;
        this.free = new Semaphore(shares, true);
    }

    /** A part of the budget, which must be closed once. */
    public interface Reservation extends AutoCloseable {
        @Override
        void close();
    }

    long bytes() {
        return bytes;
    }

    /** Waits for room, in the order of the calls. The caller must hold no other reservation of this budget. */
    public Reservation reserve(long size) throws InterruptedIOException {
        int taken = sharesOf(size);
        try {
            free.acquire(taken);
            return () -> free.release(taken);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for memory");
        }
    }

    /** Returns a reservation if there is room that nobody waits for. */
    Optional<Reservation> tryReserve(long size) {
        int taken = sharesOf(size);
        try {
            // Only the variant with a timeout respects the queue.
            return free.tryAcquire(taken, 0, TimeUnit.SECONDS)
                    ? Optional.of(() -> free.release(taken))
                    : Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private int sharesOf(long size) {
        return Math.max(SHARES_PER_HOLDER, (int) Math.ceilDiv(Math.min(size, bytes) * shares, bytes));
    }
}
