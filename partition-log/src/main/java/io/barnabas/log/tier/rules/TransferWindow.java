package io.barnabas.log.tier.rules;

import java.time.Duration;

/**
 * Decides how many calls of the store one stream of work has in flight, and how large its uploads are. Several calls fill a link
 * with a long delay. On a slow link they must be few and small, because a call that misses its deadline begins again from its
 * first byte. For one thread at a time.
 */
public final class TransferWindow {

    public static final int MAX_CALLS = 8;

    private static final int MIN_BYTES = RemoteIndex.CHUNK_BYTES;

    /** A call has at least 30 s. */
    private static final long SLOW_NS = Duration.ofSeconds(20).toNanos();

    private static final long FAST_NS = SLOW_NS / 2;

    private int calls = 1;
    private int bytes = UploadRule.MAX_BYTES;

    public int calls() {
        return calls;
    }

    /** The size of the largest upload, but for its last batch. */
    public int bytes() {
        return bytes;
    }

    /** Notes the end of a call. */
    public void ended(long elapsedNs, boolean hasFailed) {
        if (elapsedNs > SLOW_NS) {
            calls = hasFailed ? 1 : Math.max(1, calls / 2);
            bytes = Math.max(MIN_BYTES, bytes / 2);
        } else if (hasFailed) {
            calls = 1;
        } else if (elapsedNs < FAST_NS && calls < MAX_CALLS) {
            calls++;
        } else if (elapsedNs < FAST_NS) {
            bytes = Math.min(UploadRule.MAX_BYTES, 2 * bytes);
        }
    }
}
