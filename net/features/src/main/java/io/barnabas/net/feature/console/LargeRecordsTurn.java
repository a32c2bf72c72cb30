package io.barnabas.net.feature.console;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The right of one response to hold large records until its client has taken them. Their text takes several times their size,
 * so the responses of a node take turns. A slow client delays only other responses with such records.
 */
public final class LargeRecordsTurn {

    /** A response needs the turn to return a larger record whole. */
    static final int MIN_BYTES = 256 << 10;

    private static final long TIMEOUT_S = 120;

    private final Semaphore turns;
    private boolean isHeld;

    public LargeRecordsTurn(Semaphore turns) {
        this.turns = turns;
    }

    boolean isHeld() {
        return isHeld;
    }

    void await() throws IOException {
        try {
            isHeld = turns.tryAcquire(TIMEOUT_S, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node is stopping");
        }
        if (!isHeld) {
            throw new IOException("the node is busy sending large records to other clients; try again later");
        }
    }

    void release() {
        if (isHeld) {
            isHeld = false;
            turns.release();
        }
    }
}
