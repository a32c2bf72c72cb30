package io.barnabas.net.broker.clock.rules;

/**
 * A time of day that advances with the monotonic clock. It follows small corrections at once, and a jump only if that has lasted
 * for five minutes. Not for several threads at once.
 */
final class SteadyClock {

    static final long DISTRUST_MS = 300_000;

    private static final long NEVER = Long.MIN_VALUE;

    /** The accepted difference between the time of day and the monotonic clock. */
    private long offsetMs = NEVER;

    private long jumpedAtMs = NEVER;

    boolean isSet() {
        return offsetMs != NEVER;
    }

    /** Takes the time of day that is believed at a time of the monotonic clock. */
    void follow(long timeMs, long elapsedMs) {
        long seenMs = timeMs - elapsedMs;
        if (!isSet() || Math.abs(seenMs - offsetMs) <= NodeClocks.TOLERANCE_MS) {
            offsetMs = seenMs;
            jumpedAtMs = NEVER;
        } else if (jumpedAtMs == NEVER) {
            jumpedAtMs = elapsedMs;
        } else if (elapsedMs - jumpedAtMs >= DISTRUST_MS) {
            offsetMs = seenMs;
            jumpedAtMs = NEVER;
        }
    }

    long nowMs(long elapsedMs) {
        return elapsedMs + offsetMs;
    }
}
