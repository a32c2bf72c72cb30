package io.barnabas.metadata.rules.group;

/** The pause between two target assignments of a group, in which changes gather (KIP-1263). */
final class AssignmentInterval {

    private long beganMs = Long.MIN_VALUE / 2;

    void begin(Turn turn) {
        beganMs = turn.nowMs();
    }

    /** Whether the pause is over; a clock that was set back ends it. */
    boolean isOver(int intervalMs, Turn turn) {
        return turn.nowMs() < beganMs || turn.nowMs() - beganMs >= intervalMs;
    }
}
