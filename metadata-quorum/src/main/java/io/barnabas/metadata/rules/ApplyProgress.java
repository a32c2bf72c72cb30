package io.barnabas.metadata.rules;

import java.util.function.BooleanSupplier;

/**
 * Judges the state machine for the {@link WithdrawalRule}. Only standing still counts, so a node that catches up is never stalled.
 * Time is counted in samples, about a second apart, so that a pause of the process is not blamed on the state machine.
 */
public final class ApplyProgress {

    private static final long SAMPLE_MS = 1_000;
    private static final long SHORTEST_STALL_MS = 5_000;

    /** A snapshot may take this long, and so may an entry that is slow on the other voters too. */
    private static final long LONGEST_STEP_MS = 60_000;

    private long applied = Long.MIN_VALUE;
    private boolean hadWork;
    private boolean hadSnapshot;
    private long stoodMs;
    private long othersMs;
    private boolean areOthersAhead;

    /**
     * Takes the next sample.
     *
     * @param ready the last index that is committed and on this node's disk
     * @param isInSnapshot whether the state machine writes or loads a snapshot
     * @param othersAhead asks whether the other voters that have applied more are a majority
     */
    public void sample(long appliedIndex, long ready, boolean isInSnapshot, BooleanSupplier othersAhead) {
        boolean standsStill = hadWork && appliedIndex == applied && ready > applied;
        applied = appliedIndex;
        hadWork = ready > applied;
        hadSnapshot = isInSnapshot || (standsStill && hadSnapshot);
        stoodMs = standsStill ? stoodMs + SAMPLE_MS : 0;
        if (!standsStill || !areOthersAhead) {
            othersMs = stoodMs;
            areOthersAhead = standsStill && othersAhead.getAsBoolean();
        }
    }

    /** Whether the state machine has stalled, and the other voters have shown that they are much faster. */
    public boolean isBehind() {
        long toleratedMs = Math.clamp(WithdrawalRule.toleratedMs(othersMs), SHORTEST_STALL_MS, LONGEST_STEP_MS);
        return areOthersAhead && stoodMs >= (hadSnapshot ? LONGEST_STEP_MS : toleratedMs);
    }

    /** Whether the state machine has stalled, whatever the other voters do. */
    public boolean isHung() {
        return stoodMs >= LONGEST_STEP_MS;
    }
}
