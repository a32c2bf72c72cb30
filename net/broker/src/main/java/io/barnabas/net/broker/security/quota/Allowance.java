package io.barnabas.net.broker.security.quota;

/**
 * Tracks the use of one quota's rate. A client that has used little for a window of time may use a whole window's worth at
 * once; for what goes beyond, it has to wait.
 */
final class Allowance {

    private static final double SECOND_NS = 1e9;

    private final double windowNs;

    /** When the use so far is worked off at the quota's rate; in the past for unused allowance. */
    private double paidUntilNs;

    private double lastPerSecond;

    Allowance(long windowSeconds, long nowNs) {
        windowNs = windowSeconds * SECOND_NS;
        paidUntilNs = nowNs - windowNs;
    }

    /** Counts {@code amount} as used, and returns how many nanoseconds the client is to be throttled. */
    synchronized long use(double amount, double perSecond, long nowNs) {
        if (paidUntilNs > nowNs && perSecond > lastPerSecond) {
            // A raised quota works off the debt faster.
            paidUntilNs = nowNs + (paidUntilNs - nowNs) * lastPerSecond / perSecond;
        }
        lastPerSecond = perSecond;
        paidUntilNs = Math.max(paidUntilNs, nowNs - windowNs) + amount / perSecond * SECOND_NS;
        return (long) Math.clamp(paidUntilNs - nowNs, 0, Long.MAX_VALUE);
    }

    /** Counts {@code amount} and returns 0, unless the client is in debt: then returns for how many nanoseconds. */
    synchronized long useUnlessInDebt(double amount, double perSecond, long nowNs) {
        long debtNs = use(0, perSecond, nowNs);
        if (debtNs == 0) {
            use(amount, perSecond, nowNs);
        }
        return debtNs;
    }

    /** Whether a whole window's worth is unused. */
    synchronized boolean isWhole(long nowNs) {
        return paidUntilNs <= nowNs - windowNs;
    }
}
