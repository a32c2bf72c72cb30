package io.barnabas.net.broker.recordio;

import io.barnabas.log.MemoryShare;
import java.io.InterruptedIOException;

/** The bytes that one thread holds of a {@link MemoryShare}. It never waits for more while it holds some. */
public final class MemoryLease implements AutoCloseable {

    private final MemoryShare share;
    private long held;

    public MemoryLease(MemoryShare share) {
        this.share = share;
    }

    /** Gives back what is held, and waits for a new amount. Work that needs more than the share gets all of it. */
    public void renew(long bytes) throws InterruptedIOException {
        close();
        long wanted = Math.min(bytes, share.size());
        try {
            share.await(wanted);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for memory for " + share.purpose());
        }
        held = wanted;
    }

    @Override
    public void close() {
        share.give(held);
        held = 0;
    }
}
