package io.barnabas.log.upkeep;

import io.barnabas.log.HangGuard;
import io.barnabas.log.ScrubConfig;
import io.barnabas.log.compact.IoThrottle;
import io.barnabas.log.rules.ScrubSchedule;
import io.barnabas.log.rules.ScrubSchedule.Candidate;
import io.barnabas.tasks.InternalErrors;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the segments of all replicas, one replica after the other and no faster than allowed, so that damage is found while
 * peers still have the data. The replica that was read the longest ago is first, also after a restart.
 */
final class Scrubber implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);

    /** The wait is limited, as replicas are added and removed meanwhile. */
    private static final long LONGEST_WAIT_MS = 60_000;

    private static final long SHORTEST_WAIT_MS = 50;

    private final Supplier<? extends Collection<? extends KeptReplica>> replicas;
    private final ScrubConfig config;
    private final LongSupplier clockMs;
    private final ScrubSchedule schedule;
    private final IoThrottle throttle;
    private final HangGuard guard = new HangGuard("log-scrubber");
    private final UpkeepThread thread = new UpkeepThread();

    Scrubber(Supplier<? extends Collection<? extends KeptReplica>> replicas, ScrubConfig config, LongSupplier clockMs) {
        this.clockMs = clockMs;
        this.replicas = replicas;
        this.config = config;
        this.schedule = new ScrubSchedule(config.intervalMs());
        this.throttle = new IoThrottle(config.bytesPerSecond(), System::nanoTime, thread::waits);
    }

    IoThrottle throttle() {
        return throttle;
    }

    void start() {
        if (config.bytesPerSecond() > 0) {
            thread.start("log-scrubber", this::run);
        }
    }

    private void run() {
        long wait = SHORTEST_WAIT_MS;
        while (!thread.waits(TimeUnit.MILLISECONDS.toNanos(Math.clamp(wait, SHORTEST_WAIT_MS, LONGEST_WAIT_MS)))) {
            List<Candidate<KeptReplica>> candidates = replicas.get().stream()
                    .filter(replica -> replica.scrub().hasRecords() && !replica.isDiskHung())
                    .map(replica -> new Candidate<>(replica, replica.scrub().scrubbedAtMs()))
                    .toList();
            long now = clockMs.getAsLong();
            for (KeptReplica replica : schedule.due(candidates, now)) {
                guard.run(replica, replica::isDiskHung, () -> scrub(replica));
                if (thread.waits(TimeUnit.MILLISECONDS.toNanos(SHORTEST_WAIT_MS))) {
                    return;
                }
            }
            wait = schedule.waitMs(candidates, now);
        }
    }

    private void scrub(KeptReplica replica) {
        try {
            replica.scrub().run(this::read);
        } catch (RuntimeException e) {
            if (!InternalErrors.reportIfUnexpected("scrubbing " + replica, e)) {
                LOG.warn("{}: scrubbing failed and will be retried", replica, e);
            }
            thread.waits(TimeUnit.MILLISECONDS.toNanos(LONGEST_WAIT_MS));
        }
    }

    /** Counts bytes that were read; returns whether to go on. */
    private boolean read(long bytes) {
        throttle.used(bytes);
        return thread.isOpen();
    }

    /** Ends the check that is running, and the thread. */
    @Override
    public void close() {
        thread.close();
    }
}
