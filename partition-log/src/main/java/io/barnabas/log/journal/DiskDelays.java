package io.barnabas.log.journal;

import io.barnabas.log.FlushMode;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Detects a slow or hung disk by sampling what waits for it. Time is counted in samples, so that writes read no clock, and a
 * pause of the process is not blamed on the disk.
 */
public final class DiskDelays {

    public static final long SAMPLE_MS = 500;

    /** Ten seconds: the samples that are remembered, and the age at which an fsync counts as hung. */
    private static final int WINDOW = 20;

    /** A disk is slow if writes have waited through this many intervals of the window. */
    private static final int SLOW_INTERVALS = 6;

    /** Two seconds: the age from which an fsync may be the beginning of a hang. */
    private static final int LONG_SYNC = 4;

    /** The turn of a writer that has no round under way. */
    static final long IDLE = -1;

    private final FlushMode flushMode;

    /** The syncs of segments that are under way, each with the number of samples before its start. */
    private final Map<Thread, Long> syncs = new ConcurrentHashMap<>();

    private volatile long samples;
    private volatile boolean isHung;
    private volatile boolean isSlow;
    private volatile long longSyncAt = -WINDOW;
    private long lastTurn = IDLE;

    /** One bit for each interval of the window, set if a write has waited throughout. */
    private int waits;

    DiskDelays(FlushMode flushMode) {
        this.flushMode = flushMode;
    }

    /** Notes that this thread begins to sync segments. */
    public void syncBegins() {
        syncs.put(Thread.currentThread(), samples);
    }

    public void syncEnded() {
        syncs.remove(Thread.currentThread());
    }

    /**
     * Takes a sample. Called by one thread, every {@link #SAMPLE_MS}.
     *
     * @param turn a number that changes while the writer's rounds make progress, or {@link #IDLE}
     */
    void sample(long turn) {
        long now = samples;
        long age = now - syncs.values().stream().min(Long::compare).orElse(now);
        // With log.flush=async no write waits for an fsync, which may have gigabytes to write.
        boolean hasWaited = turn != IDLE && turn == lastTurn || flushMode == FlushMode.SYNC && age > 0;
        waits = (waits << 1 | (hasWaited ? 1 : 0)) & ((1 << WINDOW) - 1);
        lastTurn = turn;
        if (age >= LONG_SYNC) {
            longSyncAt = now;
        }
        samples = now + 1;
        isSlow = age >= WINDOW || Integer.bitCount(waits) >= SLOW_INTERVALS;
        isHung = age >= WINDOW;
    }

    /** Whether a sync of segments has not returned for ten seconds. */
    public boolean isHung() {
        return isHung;
    }

    /** Whether the disk is not slow, and has had no long sync for ten seconds. */
    public boolean isResponsive() {
        return !isSlow && samples - longSyncAt >= WINDOW;
    }

    /** Whether the disk hangs, or has held up writes for seconds of late. */
    public boolean isSlow() {
        return isSlow;
    }
}
