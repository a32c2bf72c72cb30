package io.barnabas.log.replication.rules;

/** The invariants of a replica's offsets and epochs, which {@link ReplicaRules} must keep in every step. */
public final class ReplicaInvariants {

    private ReplicaInvariants() {}

    /**
     * Checks one step, in constant time.
     *
     * @throws IllegalStateException when the step breaks an invariant
     */
    public static void check(ReplicaState before, Event event, ReplicaState after) {
        String violation = ofState(after);
        if (violation.isEmpty()) {
            violation = ofChange(before, after);
        }
        if (!violation.isEmpty()) {
            throw new IllegalStateException(violation + ": " + event + " led from " + before + " to " + after);
        }
    }

    /**
     * Whether a message would make a follower remove records that it knows to be committed. Its leader then lacks them, which Raft
     * excludes unless disks have lost writes. A follower that is only behind the leader's log start loses nothing.
     */
    public static boolean dropsCommitted(ReplicaState state, Message message) {
        if (!(message instanceof Message.BeginEpoch begin)
                || begin.generation() != state.stored().members().generation()
                || begin.epoch() < state.stored().currentEpoch()) {
            return false;
        }
        long kept = state.stored()
                .history()
                .divergingOffset(begin.history(), state.log().endOffset());
        return state.highWatermark()
                > Math.max(kept, Math.max(begin.startOffset(), state.log().startOffset()));
    }

    private static String ofState(ReplicaState state) {
        ReplicaState.Log log = state.log();
        int epoch = state.stored().currentEpoch();
        int lastEpoch = state.stored().history().lastEpoch();
        if (log.startOffset() < 0 || log.startOffset() > log.trimOffset() || log.trimOffset() > log.endOffset()) {
            return "the log start offset is outside of the log";
        } else if (log.syncedOffset() > log.endOffset()) {
            return "the synced offset is beyond the log";
        } else if (state.highWatermark() > log.endOffset()) {
            return "the high watermark is beyond the log";
        } else if (lastEpoch > epoch) {
            return "the log has an epoch above the current one";
        } else if (leads(state) && lastEpoch != epoch) {
            return "the leader's epoch is not the last one of its log";
        }
        return "";
    }

    private static String ofChange(ReplicaState before, ReplicaState after) {
        ReplicaState.Log was = before.log();
        ReplicaState.Log log = after.log();
        if (after.stored().currentEpoch() < before.stored().currentEpoch()) {
            return "the epoch went back";
        } else if (after.stored().members().generation()
                < before.stored().members().generation()) {
            return "the generation went back";
        } else if (log.startOffset() > Math.max(was.startOffset(), after.highWatermark())) {
            return "uncommitted records were trimmed";
        } else if (log.truncations() != was.truncations()) {
            return leads(after) ? "a leader truncated its log" : "";
        } else if (log.startOffset() < was.startOffset()
                || log.endOffset() < was.endOffset()
                || log.syncedOffset() < was.syncedOffset()
                || after.highWatermark() < before.highWatermark()) {
            return "an offset went back without a truncation";
        }
        return "";
    }

    private static boolean leads(ReplicaState state) {
        return state.role() instanceof ReplicaState.Leading;
    }
}
