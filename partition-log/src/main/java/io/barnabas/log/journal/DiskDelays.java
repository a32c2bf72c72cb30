package io.barnabas.log.journal;

import io.barnabas.log.FlushMode;
import io.barnabas.log.replication.rules.StallRule;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Detects a slow or hung disk by sampling what waits for it. Time is counted in samples, so that writes read no clock, and a
 * pause of the process is not blamed on the disk.
 */
public final class DiskDelays implements StallRule.Disk {

    public static final long SAMPLE_MS = 500;

    /** Ten seconds: the samples that are remembered, and the age at which an fsync counts as hung. */
    private static final int WINDOW = 20;

    /** A disk is slow if writes have waited through this many intervals of the window. */
    private static final int SLOW_INTERVALS = 6;

    /** Two seconds: the age from which an fsync may be the beginning of a hang. */
    private static final int LONG_SYNC = 4;

    /** Twice as many, so that a disk has not stalled while a similar one is still {@linkplain #isResponsive responsive}. */
    private static final int STALLED_INTERVALS = 2 * SLOW_INTERVALS;

    /** Five seconds: the age from which a write blocks the disk. */
    private static final int LONG_WRITE = 10;

    /** Eight seconds, so that a leader on such a disk gives way before it takes its follower for lagging. */
    private static final int UNWRITABLE = 16;

    /** The turn of a writer that has no round under way. */
    static final long IDLE = -1;

    private final FlushMode flushMode;

    /** The syncs of segments that are under way, each with the number of samples before its start. */
    private final Map<Thread, Long> syncs = new ConcurrentHashMap<>();

    /** The same for the writes of batches outside of rounds. */
    private final Map<Thread, Long> writes = new ConcurrentHashMap<>();

    private volatile long samples;
    private volatile boolean isStalled;
    private volatile boolean isBlocked;
    private volatile boolean isUnwritable;
    private volatile boolean isHung;
    private volatile boolean isSlow;
    private volatile long longSyncAt = -WINDOW;
    private long lastTurn = IDLE;
    private long turnAge;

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

    /** Notes that this thread begins a write for which batches wait, with its sync if they wait for that too. */
    public void writeBegins() {
        writes.put(Thread.currentThread(), samples);
    }

    public void writeEnded() {
        writes.remove(Thread.currentThread());
    }

    private long oldestAge(Map<Thread, Long> begun) {
        return samples - begun.values().stream().min(Long::compare).orElse(samples);
    }

    /**
     * Takes a sample. Called by one thread, every {@link #SAMPLE_MS}.
     *
     * @param turn a number that changes while the writer's rounds make progress, or {@link #IDLE}
     */
    void sample(long turn) {
        long now = samples;
        turnAge = turn != IDLE && turn == lastTurn ? turnAge + 1 : 0;
        long writeAge = Math.max(turnAge, oldestAge(writes));
        long age = Math.max(writeAge, oldestAge(syncs));
        // With log.flush=async no write waits for an fsync, which may have gigabytes to write.
        boolean hasWaited = writeAge > 0 || flushMode == FlushMode.SYNC && age > 0;
        waits = (waits << 1 | (hasWaited ? 1 : 0)) & ((1 << WINDOW) - 1);
        lastTurn = turn;
        if (age >= LONG_SYNC) {
            longSyncAt = now;
        }
        samples = now + 1;
        isSlow = age >= WINDOW || Integer.bitCount(waits) >= SLOW_INTERVALS;
        isHung = age >= WINDOW;
        isStalled = isHung || Integer.bitCount(waits) >= STALLED_INTERVALS;
        isBlocked = writeAge >= LONG_WRITE || (isBlocked && (turn != IDLE || !writes.isEmpty()));
        isUnwritable = (flushMode == FlushMode.SYNC ? age : writeAge) >= UNWRITABLE;
    }

    /** Whether the disk hangs, or has held up writes for six of the last ten seconds. */
    @Override
    public boolean isStalled() {
        return isStalled;
    }

    /** Whether a write has taken five seconds, and the disk has not worked off its writes since. */
    public boolean isBlocked() {
        return isBlocked;
    }

    /** Whether the disk hangs so that it takes no records. With {@code log.flush=async}, a hung fsync alone does not cause that. */
    @Override
    public boolean isUnwritable() {
        return isUnwritable;
    }

    /** Whether a write or a sync has not returned for ten seconds. */
    public boolean isHung() {
        return isHung;
    }

    /** Whether the disk is not slow, and has had no long sync for ten seconds. */
    @Override
    public boolean isResponsive() {
        return !isSlow && samples - longSyncAt >= WINDOW;
    }

    /** Whether the disk hangs, or has held up writes for seconds of late. */
    public boolean isSlow() {
        return isSlow;
    }
}
