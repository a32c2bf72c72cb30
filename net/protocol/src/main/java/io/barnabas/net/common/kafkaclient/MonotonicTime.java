package io.barnabas.net.common.kafkaclient;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.Time;

/** A time for Kafka's network clients that never jumps. With the system clock, a jump back would prolong their timeouts and pauses. */
enum MonotonicTime implements Time {
    INSTANCE;

    /** The clients take the time 0 for long ago. */
    private final long offsetMs = Time.SYSTEM.milliseconds() - Time.SYSTEM.hiResClockMs();

    @Override
    public long milliseconds() {
        return offsetMs + TimeUnit.NANOSECONDS.toMillis(nanoseconds());
    }

    @Override
    public long nanoseconds() {
        return System.nanoTime();
    }

    @Override
    public void sleep(long ms) {
        Time.SYSTEM.sleep(ms);
    }

    @Override
    public void waitObject(Object monitor, Supplier<Boolean> condition, long deadlineMs) throws InterruptedException {
        Time.SYSTEM.waitObject(monitor, condition, deadlineMs - milliseconds() + Time.SYSTEM.milliseconds());
    }
}
