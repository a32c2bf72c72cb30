package io.barnabas.cli.bench.rules;

/** Tracks the longest time without an acknowledgement. Not safe for several threads. */
public final class Silence {

    private long last;
    private long longest;

    public Silence(long nowNanos) {
        last = nowNanos;
    }

    public void acknowledged(long nowNanos) {
        longest = Math.max(longest, nowNanos - last);
        last = Math.max(last, nowNanos);
    }

    /** Forgets past silences; the current one counts from its beginning. */
    public void forget() {
        longest = 0;
    }

    /** Returns the longest silence since the last call of {@link #forget}, including the current one. */
    public long longest(long nowNanos) {
        return Math.max(longest, nowNanos - last);
    }
}
