package io.barnabas.log;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A part of the node's memory that is set aside for one purpose. Before a caller holds bytes for that purpose, it takes them
 * from the share; it gives them back when done. While too little is left callers wait, in the order in which they came. For
 * any thread. Every lane takes and gives for each frame, so neither needs a lock as long as no caller waits.
 */
public final class MemoryShare {

    private final String purpose;
    private final long size;
    private final Deque<Reservation> waiting = new ArrayDeque<>();
    private final AtomicLong taken = new AtomicLong();
    /**
     * Whether {@link #waiting} has a request. A request sets this and then reads {@link #taken}; {@link #give} lowers that and
     * then reads this. So one of the two sees the other, and no request waits for bytes that are left.
     */
    private volatile boolean hasWaiting;

    /** A request for bytes that waits until enough are left. */
    public static final class Reservation {
        private final long bytes;
        private final Runnable granted;

        private Reservation(long bytes, Runnable granted) {
            this.bytes = bytes;
            this.granted = granted;
        }
    }

    /**
     * @param purpose names the purpose in messages, as in "requests of clients"
     * @param size in bytes
     */
    public MemoryShare(String purpose, long size) {
        if (size <= 0) {
            throw new IllegalArgumentException("no memory for " + purpose);
        }
        this.purpose = purpose;
        this.size = size;
    }

    /** The purpose of the memory, for messages. */
    public String purpose() {
        return purpose;
    }

    /** The size of the share in bytes. */
    public long size() {
        return size;
    }

    /**
     * The number of bytes taken now; more than {@link #size} when {@link #take} has counted bytes that were held already.
     */
    public long taken() {
        return taken.get();
    }

    /** Takes bytes if enough are left and no other caller waits. */
    public boolean tryTake(long bytes) {
        return !hasWaiting && takeIfLeft(bytes);
    }

    private boolean takeIfLeft(long bytes) {
        for (long before = taken.get(); bytes <= size - before; before = taken.get()) {
            if (taken.compareAndSet(before, before + bytes)) {
                return true;
            }
        }
        return false;
    }

    /** Counts bytes that are held already, even if the share is exceeded. Later callers wait until enough are left again. */
    public void take(long bytes) {
        taken.addAndGet(bytes);
    }

    /**
     * Takes bytes as soon as enough are left, and then runs a task: at once, or later on another thread that uses the share,
     * so the task must be short.
     *
     * @return the request, to be {@link #withdraw withdrawn} when the bytes are no longer wanted
     */
    public Reservation takeWhenLeft(long bytes, Runnable granted) {
        requireEnough(bytes);
        Reservation reservation = new Reservation(bytes, granted);
        synchronized (this) {
            waiting.add(reservation);
            hasWaiting = true;
        }
        grantWaiting();
        return reservation;
    }

    /** Withdraws a request; returns false when it was granted before, so that its bytes must be given back. */
    public boolean withdraw(Reservation reservation) {
        boolean withdrawn;
        synchronized (this) {
            withdrawn = waiting.remove(reservation);
        }
        // The requests behind it may be smaller.
        grantWaiting();
        return withdrawn;
    }

    /** Takes bytes, waiting until enough are left. Only for threads that may block. */
    public void await(long bytes) throws InterruptedException {
        CountDownLatch granted = new CountDownLatch(1);
        Reservation reservation = takeWhenLeft(bytes, granted::countDown);
        try {
            granted.await();
        } catch (InterruptedException e) {
            if (!withdraw(reservation)) {
                give(bytes);
            }
            throw e;
        }
    }

    private void requireEnough(long bytes) {
        if (bytes > size) {
            throw new IllegalArgumentException(
                    bytes + " bytes exceed the total memory for " + purpose + ", which is " + size);
        }
    }

    /** Gives bytes back, and grants the requests that fit now. */
    public void give(long bytes) {
        if (taken.addAndGet(-bytes) < 0) {
            taken.addAndGet(bytes);
            throw new IllegalStateException("more memory for " + purpose + " comes back than was taken");
        }
        if (hasWaiting) {
            grantWaiting();
        }
    }

    private void grantWaiting() {
        List<Reservation> granted = new ArrayList<>();
        synchronized (this) {
            while (!waiting.isEmpty() && takeIfLeft(waiting.getFirst().bytes)) {
                granted.add(waiting.removeFirst());
            }
            hasWaiting = !waiting.isEmpty();
        }
        granted.forEach(reservation -> reservation.granted.run());
    }
}
