package io.barnabas.net.feature.verify.rules;

import java.util.List;

/**
 * The last background comparison of a partition, which decides when the next one is due.
 *
 * @param retryMs the wait after one that did not compare all replicas; 0 after one that did
 * @param versions numbers that change when a replica's node restarts, or the ISR changes
 */
public record LastComparison(long timeMs, long retryMs, List<Long> versions) {
    private static final long FIRST_RETRY_MS = 60_000;

    public static LastComparison complete(long timeMs) {
        return new LastComparison(timeMs, 0, List.of());
    }

    /** Returns the state after a further comparison that was incomplete. The wait doubles while nothing changes. */
    public LastComparison incomplete(long nowMs, List<Long> versionsAtStart, long intervalMs) {
        long waitMs = versions.equals(versionsAtStart) ? Math.max(FIRST_RETRY_MS, 2 * retryMs) : FIRST_RETRY_MS;
        return new LastComparison(nowMs, Math.min(intervalMs, waitMs), versionsAtStart);
    }

    /** Returns the time of the next comparison. A node that has returned or was upgraded ends the wait after an incomplete one. */
    public long dueMs(List<Long> versionsNow, long intervalMs) {
        if (retryMs == 0) {
            return timeMs + intervalMs;
        }
        return versions.equals(versionsNow) ? timeMs + retryMs : timeMs;
    }
}
