package io.barnabas.net.broker.clock.rules;

/**
 * The time of day according to the clocks of the nodes. The two bounds are equal unless clocks disagree or have just jumped.
 *
 * @param earliestMs a time that has certainly been reached; records are due and expire by it
 * @param latestMs a time that has certainly not been passed; timestamps take it
 */
public record ClusterTime(long earliestMs, long latestMs, State state) {

    /** Clocks that differ by more disagree. */
    static final long MAX_DISAGREEMENT_MS = 30_000;

    public enum State {
        /** Too few clocks have been read since the node started, so both bounds may be wrong. */
        UNCOMPARED,
        /** The other nodes have been down since this one started. Its clock serves, but nothing expires by it. */
        ALONE,
        /** No majority of the clocks has agreed since the node started. */
        DISPUTED,
        /** Most clocks have jumped, less than five minutes ago. */
        JUMPED,
        KNOWN
    }

    /** Whether the clocks of a majority of the running nodes are within the bounds. */
    public boolean isCompared() {
        return state != State.UNCOMPARED;
    }

    /** Whether the clocks disagree too much to count a duration from now. */
    public boolean isDisputed() {
        return state == State.DISPUTED;
    }

    public boolean isKnown() {
        return state == State.KNOWN;
    }

    public ClusterTime plus(long ms) {
        return new ClusterTime(earliestMs + ms, latestMs + ms, state);
    }

    /** Describes the state, for messages. */
    public String description() {
        long seconds = (latestMs - earliestMs) / 1_000;
        return switch (state) {
            case UNCOMPARED -> "the node has not yet compared its clock with a majority of the nodes";
            case ALONE -> "no other node has run since this one started, so its clock cannot be checked";
            case DISPUTED ->
                "the clocks of the nodes differ by " + seconds + " s, and no majority agrees; synchronize them";
            case JUMPED -> "most clocks have jumped by " + seconds + " s, and are trusted after five minutes";
            case KNOWN -> "the time is known";
        };
    }
}
