package io.barnabas.log.upkeep;

import io.barnabas.log.HangGuard;
import io.barnabas.log.segment.SegmentLog;
import java.io.IOException;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores missing index entries, one partition after the other and no faster than allowed, on a thread of its own. The
 * partitions serve clients meanwhile, by scanning the segments that are not indexed.
 */
final class IndexRebuild implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(IndexRebuild.class);
    private static final long CHECK_MS = 2_000;

    private final Supplier<? extends Collection<? extends KeptReplica>> replicas;
    private final long bytesPerSecond;
    private final UpkeepThread thread = new UpkeepThread();
    private final HangGuard guard = new HangGuard("log-index-rebuild");
    private final AtomicLong passed = new AtomicLong();

    IndexRebuild(Supplier<? extends Collection<? extends KeptReplica>> replicas, long bytesPerSecond) {
        this.replicas = replicas;
        this.bytesPerSecond = bytesPerSecond;
    }

    void start() {
        thread.start("log-index-rebuild", this::run);
    }

    private void run() {
        while (!thread.waits(TimeUnit.MILLISECONDS.toNanos(CHECK_MS))) {
            long begun = System.nanoTime();
            passed.set(0);
            AtomicInteger restored = new AtomicInteger();
            guard.forEach(replicas.get(), KeptReplica::isDiskHung, replica -> {
                if (thread.isOpen() && restore(replica)) {
                    restored.incrementAndGet();
                }
            });
            if (passed.get() > 0) {
                LOG.info(
                        "index entries of {} partitions were restored from {} bytes of segments in {} ms",
                        restored,
                        passed,
                        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun));
            }
        }
    }

    /** Restores the entries of one replica; returns whether any were missing. A damaged segment fails the replica. */
    private boolean restore(KeptReplica replica) {
        Optional<SegmentLog> segments = replica.segments();
        try {
            return segments.isPresent() && segments.get().restoreIndex(this::pace);
        } catch (IOException e) {
            replica.fail("cannot be read to restore its index: " + e.getMessage(), e);
            return true;
        }
    }

    private void pace(long bytes) {
        passed.addAndGet(bytes);
        thread.waits(TimeUnit.SECONDS.toNanos(1) * bytes / bytesPerSecond);
    }

    /** Ends the thread after the restoration that is running. */
    @Override
    public void close() {
        thread.close();
    }
}
