package io.barnabas.net.node;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A periodic task of a node. Duties share threads, so none may wait for a disk or for another node: a late
 * heartbeat has the node fenced.
 *
 * @param name what the step does, for the log
 * @param pause the time between two steps
 */
record Duty(String name, Duration pause, Runnable step) {

    private static final Logger LOG = LoggerFactory.getLogger(Duty.class);

    /** Runs the step now and then after each pause, until the returned future is cancelled. */
    ScheduledFuture<?> repeatOn(ScheduledExecutorService control) {
        return control.scheduleWithFixedDelay(this::run, 0, pause.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Catches exceptions, since an executor drops a periodic task that has failed once. */
    private void run() {
        try {
            step.run();
        } catch (RuntimeException e) {
            LOG.error("{} failed; retrying in {} ms", name, pause.toMillis(), e);
        }
    }
}
