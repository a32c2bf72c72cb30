package io.barnabas.net.clock.rules;

/**
 * One node's time of day, guarded against jumps. It is never ahead of the system's clock. When that clock jumps forward, this one goes
 * on by the monotonic clock, and follows only if the jump has lasted for five minutes: a short error then delivers nothing early,
 * and a correction makes records late for a while. Not for several threads at once.
 */
public final class SteadyClock {

    /** Smaller jumps are followed at once. */
    static final long TOLERANCE_MS = 250;

    static final long DISTRUST_MS = 300_000;

    private static final long NEVER = Long.MIN_VALUE;

    /** The accepted difference between the time of day and the monotonic clock. */
    private long offsetMs = NEVER;

    private long jumpedAtMs = NEVER;

    /** Returns the time, given the system's clock and a monotonic one that was read just after it. */
    public long nowMs(long systemMs, long elapsedMs) {
        long seenMs = systemMs - elapsedMs;
        if (offsetMs == NEVER || Math.abs(seenMs - offsetMs) <= TOLERANCE_MS) {
            offsetMs = seenMs;
            jumpedAtMs = NEVER;
        } else if (jumpedAtMs == NEVER) {
            jumpedAtMs = elapsedMs;
        } else if (elapsedMs - jumpedAtMs >= DISTRUST_MS) {
            // A jump back is also accepted only now, so that its correction is not taken for a jump forward.
            offsetMs = seenMs;
            jumpedAtMs = NEVER;
        }
        return Math.min(systemMs, elapsedMs + offsetMs);
    }
}
