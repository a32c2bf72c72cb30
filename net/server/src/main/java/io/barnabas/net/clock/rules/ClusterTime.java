package io.barnabas.net.clock.rules;

/**
 * The time of day according to the clocks of the nodes. The two bounds are equal unless clocks disagree or have just jumped.
 *
 * @param earliestMs a time that more than half of the clocks have reached; records are due by it
 * @param latestMs a time that more than half of the clocks have not passed; durations count from it
 * @param disagreementMs the distance between the two middle clocks of an even number, where neither has a majority
 */
public record ClusterTime(long earliestMs, long latestMs, long disagreementMs) {

    private static final long MAX_DISAGREEMENT_MS = 30_000;

    /** Whether the clocks disagree too much to count a duration from now. */
    public boolean isDisputed() {
        return disagreementMs > MAX_DISAGREEMENT_MS;
    }

    /** Describes the disagreement, for messages. */
    public String dispute() {
        return "the clocks of the nodes differ by " + disagreementMs / 1_000
                + " s, and no majority agrees; synchronize them";
    }
}
