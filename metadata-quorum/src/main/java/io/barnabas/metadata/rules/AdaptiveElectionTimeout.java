package io.barnabas.metadata.rules;

/**
 * Decides by which factor a voter lengthens its configured election timeouts. On a machine that is too busy for them,
 * leaders do not last, or none is elected; each time the factor doubles, so that the quorum settles by itself. A leader
 * that is lost after a while is replaced within the usual time.
 */
public final class AdaptiveElectionTimeout {

    static final int MOST = 8;

    /**
     * In longest election timeouts. A leader that is lost sooner may have been missed only because the timeouts are too
     * short.
     */
    private static final int SHORT_REIGN = 10;

    /** In longest election timeouts. An election takes one or two of them when they are long enough. */
    private static final int LONG_SEARCH = 5;

    /**
     * The number of short reigns in a row that lengthens the timeouts; a single one is an accident, as when a node is
     * stopped.
     */
    private static final int SUSPICIOUS = 2;

    private static final long CALM_MS = 300_000;

    private final long timeoutMs;
    private int factor = 1;
    private int shortReigns;
    private boolean led;
    private long term;
    /** The time since which the present leader is known, or none is. */
    private long sinceMs;

    private long calmSinceMs;

    /** @param timeoutMs the longest election timeout that is configured */
    public AdaptiveElectionTimeout(long timeoutMs, long nowMs) {
        this.timeoutMs = timeoutMs;
        this.sinceMs = nowMs;
        this.calmSinceMs = nowMs;
    }

    /**
     * Records whether there is a leader; to be called several times in each timeout.
     *
     * @param nowTerm the Raft term
     * @param nowLed whether a leader is known
     * @return the factor by which the configured timeouts are to be multiplied
     */
    public int look(long nowMs, long nowTerm, boolean nowLed) {
        long lastedMs = nowMs - sinceMs;
        if (led && (!nowLed || nowTerm != term)) {
            shortReigns = lastedMs < SHORT_REIGN * (long) factor * timeoutMs ? shortReigns + 1 : 0;
            if (shortReigns >= SUSPICIOUS) {
                change(nowMs, Math.min(MOST, 2 * factor));
            }
            sinceMs = nowMs;
        } else if (!led && nowLed) {
            sinceMs = nowMs;
        } else if (!led && lastedMs > LONG_SEARCH * (long) factor * timeoutMs) {
            // When the longest timeouts did not help, too few voters run, and voters that come back must not wait.
            change(nowMs, factor == MOST ? 1 : 2 * factor);
            sinceMs = nowMs;
        } else if (led && factor > 1 && nowMs - Math.max(sinceMs, calmSinceMs) > CALM_MS) {
            change(nowMs, factor / 2);
        }
        led = nowLed;
        term = nowTerm;
        return factor;
    }

    /**
     * Notes that this node is cut off, which explains the lack of a leader. It would otherwise return with long timeouts, and
     * delay the next failover.
     */
    public void excuse(long nowMs) {
        shortReigns = 0;
        sinceMs = nowMs;
    }

    /**
     * Returns the least factor on a long route. A heartbeat whose packet is lost twice arrives several round trips late, and
     * the shortest timeout is usually half of the longest. Round trips below a fiftieth of the timeout need nothing.
     */
    public int factorFor(long roundTripMs) {
        return 50 * roundTripMs < timeoutMs ? 1 : Math.clamp(1 + Math.ceilDiv(12 * roundTripMs, timeoutMs), 1, MOST);
    }

    private void change(long nowMs, int next) {
        factor = next;
        shortReigns = 0;
        calmSinceMs = nowMs;
    }
}
