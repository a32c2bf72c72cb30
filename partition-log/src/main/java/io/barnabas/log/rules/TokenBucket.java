package io.barnabas.log.rules;

/**
 * Limits a rate of bytes. A batch may overdraw the bucket; the debt is paid at the rate that is in force, so raising a limit takes
 * effect at once. For one thread at a time.
 */
public final class TokenBucket {

    /** The time whose unused bytes are saved. A caller that was allowed nothing asks again sooner than that. */
    private static final double SAVED_SECONDS = 0.25;

    private double bytes;
    private long filledNs;

    public TokenBucket(long nowNs) {
        filledNs = nowNs;
    }

    /** Returns the bytes that may be used now; negative while there is a debt. */
    public double available(long bytesPerSecond, long nowNs) {
        if (nowNs - filledNs > 0) {
            bytes = Math.min(bytesPerSecond * SAVED_SECONDS, bytes + (nowNs - filledNs) / 1e9 * bytesPerSecond);
            filledNs = nowNs;
        }
        return bytes;
    }

    /** Counts used bytes, or returns them if the number is negative. */
    public void take(long used) {
        bytes -= used;
    }
}
