package io.barnabas.log.upkeep;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A background thread of low priority, whose pauses end when the host closes. */
final class UpkeepThread {
    private final CountDownLatch closing = new CountDownLatch(1);

    void start(String name, Runnable work) {
        Thread.ofPlatform().name(name).daemon().priority(Thread.MIN_PRIORITY).start(work);
    }

    /** Waits; returns whether the host is closing. */
    boolean waits(long nanos) {
        try {
            return closing.await(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    boolean isOpen() {
        return closing.getCount() > 0;
    }

    void close() {
        closing.countDown();
    }
}
