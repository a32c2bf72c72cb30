package io.barnabas.net.feature.delay.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongPredicate;

/**
 * Keeps the log of a schedule topic short. When it has as much garbage as waiting records, the trimmer writes a checkpoint,
 * carries forward the records that wait before it, and later has the log begin there. So over time no more bytes are carried
 * than have become garbage.
 *
 * <p>The log begins only at checkpoints, and records are chosen only after their checkpoint was read. A cancellation that
 * overtakes a carried record therefore stays in the log for as long as that copy does.
 */
public final class Trimmer {

    /**
     * The limits of trimming.
     *
     * @param minGarbageBytes less is not worth a trim
     * @param holdMs how long the old log stays after its records were carried forward, for copies that lag
     * @param maxGarbageBytes more would slow down a new leader, so the log stays only for {@code minHoldMs}
     * @param pauseMs the wait before the next look at records that could not be carried forward
     */
    public record Limits(long minGarbageBytes, long holdMs, long maxGarbageBytes, long minHoldMs, long pauseMs) {
        public static final Limits DEFAULT = new Limits(1 << 20, 3_600_000, 64 << 20, 60_000, 10_000);
    }

    private static final long MEMORY_PAUSE_MS = 100;

    private enum Phase {
        IDLE,
        CARRYING,
        HOLDING
    }

    private final ScheduleState schedule;
    private final Limits limits;
    private Phase phase = Phase.IDLE;
    private long nextId;
    private long firstSkippedId = Long.MAX_VALUE;
    private long pausedUntilMs = Long.MIN_VALUE;
    private long carriedMs;

    Trimmer(ScheduleState schedule, Limits limits) {
        this.schedule = schedule;
        this.limits = limits;
    }

    /**
     * Returns the next notes. All earlier ones must have been applied.
     *
     * @param isProposed whether an intent for a record is on its way
     */
    List<Note> next(long elapsedMs, LongPredicate isProposed, int maxBytes) {
        if (elapsedMs < pausedUntilMs) {
            return List.of();
        }
        if (phase == Phase.IDLE
                && schedule.garbageBytes()
                        >= Math.max(limits.minGarbageBytes(), schedule.waiting().bytes())) {
            phase = Phase.CARRYING;
            nextId = 0;
            firstSkippedId = Long.MAX_VALUE;
            return List.of(new Note.Checkpoint(schedule.lineage()));
        }
        return phase == Phase.CARRYING ? carry(elapsedMs, isProposed, maxBytes) : List.of();
    }

    private List<Note> carry(long elapsedMs, LongPredicate isProposed, int maxBytes) {
        if (!schedule.account().hasRoom()) {
            pausedUntilMs = elapsedMs + MEMORY_PAUSE_MS;
            return List.of();
        }
        long checkpoint = schedule.checkpointOffset();
        List<Long> ids = schedule.waiting().ids(nextId, checkpoint);
        if (ids.isEmpty() && firstSkippedId == Long.MAX_VALUE) {
            phase = Phase.HOLDING;
            carriedMs = elapsedMs;
        } else if (ids.isEmpty()) {
            nextId = firstSkippedId;
            firstSkippedId = Long.MAX_VALUE;
            pausedUntilMs = elapsedMs + limits.pauseMs();
        }
        List<Note> notes = new ArrayList<>();
        long bytes = 0;
        for (long id : ids) {
            WaitingRecords.Stored stored = schedule.waiting().find(id).orElseThrow();
            if (stored.offset() < checkpoint && (schedule.isTaken(id) || isProposed.test(id))) {
                // An open intent needs the copy before it.
                firstSkippedId = Math.min(firstSkippedId, id);
            } else if (stored.offset() < checkpoint) {
                bytes += stored.record().size();
                if (bytes > maxBytes && !notes.isEmpty()) {
                    break;
                }
                notes.add(new Note.Carried(stored.record()));
            }
            nextId = id + 1;
        }
        return notes;
    }

    boolean isCarrying(long elapsedMs) {
        return phase == Phase.CARRYING && elapsedMs >= pausedUntilMs;
    }

    /** Gives up this round, because the log has refused its notes. */
    void abandon(long elapsedMs) {
        phase = Phase.IDLE;
        pausedUntilMs = elapsedMs + limits.holdMs();
    }

    /** Returns the offset at which the log may begin now; empty when it has to stay as it is. */
    public OptionalLong trimOffset(long elapsedMs) {
        long holdMs = schedule.garbageBytes() > limits.maxGarbageBytes() ? limits.minHoldMs() : limits.holdMs();
        return phase == Phase.HOLDING && elapsedMs - carriedMs >= holdMs
                ? OptionalLong.of(schedule.checkpointOffset())
                : OptionalLong.empty();
    }

    /** Ends the round: the log begins at the {@link #trimOffset}. */
    public void trimmed() {
        schedule.trimmed();
        phase = Phase.IDLE;
    }
}
