package io.barnabas.log.replication;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts the messages of one frame whose bytes are still needed, and releases the frame after the last. For any thread. */
final class FrameHolders {

    private final Runnable release;
    private final AtomicInteger holders = new AtomicInteger();

    FrameHolders(Runnable release) {
        this.release = release;
    }

    /** Adds a holder, and returns what ends its hold; that may be run more than once. */
    Runnable hold() {
        holders.incrementAndGet();
        AtomicBoolean isOver = new AtomicBoolean();
        return () -> {
            if (!isOver.getAndSet(true) && holders.decrementAndGet() == 0) {
                release.run();
            }
        };
    }
}
