package io.barnabas.log.upkeep;

import io.barnabas.log.ReplicaStatus;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.log.segment.SegmentLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The background check of one replica's data. One thread runs it, any may read its status. */
public final class ReplicaScrub {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaScrub.class);
    private static final long UNKNOWN = -1;
    private static final long EVICT_EVERY_BYTES = 32 << 20;

    private final KeptReplica replica;
    private final SegmentFiles files;
    private final LongSupplier clockMs;
    private volatile long scrubbedAtMs = UNKNOWN;
    private volatile long bytes;
    private volatile @Nullable String finding;
    private final AtomicBoolean asked = new AtomicBoolean();
    private final AtomicLong readBytes = new AtomicLong();

    /** Creates a check that has yet to begin. */
    public ReplicaScrub(KeptReplica replica, SegmentFiles files, LongSupplier clockMs) {
        this.replica = replica;
        this.files = files;
        this.clockMs = clockMs;
    }

    /** Notes that the replica was just created, so that no file can say when it was last checked. */
    public void neverRan() {
        scrubbedAtMs = 0;
    }

    /** Whether there is any data to check. */
    boolean hasRecords() {
        return replica.segments().filter(open -> open.sizeInBytes() > 0).isPresent();
    }

    /** When the replica was last found undamaged, in milliseconds since 1970; 0 when it never was. */
    long scrubbedAtMs() {
        if (scrubbedAtMs == UNKNOWN) {
            scrubbedAtMs = 0;
            try {
                Optional<Path> directory = replica.directory();
                if (directory.isPresent()) {
                    scrubbedAtMs = ScrubbedFile.SCRUBBED.read(files, directory.get());
                }
            } catch (IOException e) {
                LOG.warn("{}: the time of the last scrub is unknown: {}", replica, e.toString());
            }
        }
        return scrubbedAtMs;
    }

    /**
     * Checks the data of the segments; damage fails the replica, so that it is repaired from its peers.
     *
     * @param goOn is given the number of bytes read, and may wait; false ends the check
     */
    void run(LongPredicate goOn) {
        Optional<SegmentLog> open = replica.segments();
        long nowMs = clockMs.getAsLong();
        try {
            if (open.isPresent() && verify(open.get(), goOn)) {
                found(nowMs);
            }
        } catch (IOException e) {
            damaged(open.get(), e);
        }
    }

    /** Fails the replica, because a check of its log has found damage. */
    public void damaged(SegmentLog log, IOException damage) {
        finding = damage.getMessage();
        // The log may have been closed or replaced meanwhile: its damage says nothing of the current one.
        if (isServed(log)) {
            replica.fail("was found to be damaged during a scrub: " + damage.getMessage(), damage);
        }
    }

    /** Counts bytes that a check has read, and keeps them from filling the page cache. */
    public void wasRead(SegmentLog log, long read) {
        if (readBytes.addAndGet(read) % EVICT_EVERY_BYTES < read) {
            evictUnlessRead(log);
        }
    }

    /** Checks all data at once, on request; does nothing when such a check is running. */
    public void runNow() {
        if (asked.compareAndSet(false, true)) {
            try {
                run(read -> true);
            } finally {
                asked.set(false);
            }
        }
    }

    private boolean isServed(SegmentLog log) {
        return replica.segments().filter(now -> now == log).isPresent();
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // Only one thread writes.
    private boolean verify(SegmentLog open, LongPredicate goOn) throws IOException {
        bytes = 0;
        boolean isComplete = open.verify(replica.offsets().highWatermark(), read -> {
            bytes += read;
            wasRead(open, read);
            return isServed(open) && goOn.test(read);
        });
        evictUnlessRead(open);
        return isComplete;
    }

    private void evictUnlessRead(SegmentLog open) {
        if (!replica.hasReaders()) {
            open.evictAgain();
        }
    }

    private void found(long nowMs) {
        scrubbedAtMs = nowMs;
        try {
            Optional<Path> directory = replica.directory();
            if (directory.isPresent()) {
                ScrubbedFile.SCRUBBED.write(files, directory.get(), nowMs);
            }
        } catch (IOException e) {
            LOG.warn("{}: cannot record the time of the scrub: {}", replica, e.toString());
        }
    }

    /** The progress and the result of the check. */
    public ReplicaStatus.ScrubStatus status() {
        return new ReplicaStatus.ScrubStatus(Math.max(0, scrubbedAtMs), bytes, Optional.ofNullable(finding));
    }
}
