package io.barnabas.log.replication;

import io.barnabas.log.replication.rules.CopySchedule;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides how much a {@link FollowerStream} reads from the files for a learner. Like a voter, a learner may be sent as many bytes as
 * the log gains. Limits apply only to what it is sent beyond that, in the turns of the {@link CopySchedule}. So it catches up however
 * fast producers write. Belongs to the {@link Lane} of the leader's replica, unless a method says otherwise.
 */
final class LearnerPace {

    private static final int LEAST_CREDIT = 32 << 10;

    /** Bounds the burst of a stream that a slow link has held back. */
    private static final long MOST_CREDIT = 64 << 20;

    private static final long THROTTLED_MS = 100;

    private final FollowerStream stream;
    private final LocalReplica replica;
    private final ReplicaEnvironment environment;
    private final CopySchedule<LearnerPace>.Copy copy;

    /** The bytes that the log has gained, and that may be sent without a turn. A large batch can overdraw it. */
    private long credit;

    /** The turn for the next read. */
    private CopySchedule<LearnerPace>.@Nullable Turn turn;

    private boolean awaitsTurn;
    private boolean ended;

    /** @param turn null if the bytes are taken from the credit */
    record Allowance(int bytes, CopySchedule<LearnerPace>.@Nullable Turn turn) {}

    LearnerPace(FollowerStream stream, LocalReplica replica, ReplicaEnvironment environment) {
        this.stream = stream;
        this.replica = replica;
        this.environment = environment;
        this.copy = environment.copies().open(this, stream.to().node());
    }

    FollowerStream stream() {
        return stream;
    }

    void appended(int bytes) {
        credit = Math.min(MOST_CREDIT, credit + bytes);
    }

    /** Notes that the learner has been sent all that the log has gained. */
    void reachedEnd() {
        credit = 0;
    }

    /** Returns what may be read now. If nothing may, the stream is resumed when a turn begins. */
    Optional<Allowance> take(int maxBytes) {
        CopySchedule<LearnerPace>.Turn begun = turn;
        turn = null;
        Optional<Allowance> allowance = begun == null ? Optional.empty() : withinThrottle(begun);
        if (!awaitsTurn) {
            awaitsTurn = true;
            request();
        }
        return allowance.isEmpty() && credit >= LEAST_CREDIT
                ? Optional.of(new Allowance((int) Math.min(credit, maxBytes), null))
                : allowance;
    }

    /** The throttle of a reassignment concerns only some partitions, so a copy waits for it outside the schedule. */
    private Optional<Allowance> withinThrottle(CopySchedule<LearnerPace>.Turn begun) {
        int bytes = environment
                .throttle()
                .allowed(replica.partitionId(), stream.to().node(), begun.bytes(), System.nanoTime());
        if (bytes > 0) {
            countInThrottle(bytes);
            return Optional.of(new Allowance(bytes, begun));
        }
        change(schedule -> schedule.unused(begun));
        awaitsTurn = true;
        CompletableFuture.delayedExecutor(THROTTLED_MS, TimeUnit.MILLISECONDS, replica::execute)
                .execute(this::request);
        return Optional.empty();
    }

    private void countInThrottle(int bytes) {
        environment.throttle().sent(replica.partitionId(), stream.to().node(), bytes, System.nanoTime());
    }

    private void request() {
        if (!ended) {
            change(schedule -> schedule.request(copy));
        }
    }

    /** Takes the turn that was asked for. May be called by any thread. */
    void begin(CopySchedule<LearnerPace>.Turn begun) {
        // A task that ran at once could interrupt another step of the stream.
        replica.post(_ -> {
            awaitsTurn = false;
            turn = begun;
            stream.replicate();
        });
        replica.lane().wake();
    }

    /** Gives up a turn for which the stream has no use now. */
    void rest() {
        CopySchedule<LearnerPace>.Turn begun = turn;
        turn = null;
        if (begun != null) {
            change(schedule -> schedule.unused(begun));
        }
    }

    /** Notes the bytes that were sent for an allowance, which may be none, and the offset after them. */
    void sent(Allowance allowance, int bytes, long endOffset) {
        CopySchedule<LearnerPace>.Turn used = allowance.turn();
        if (used == null) {
            credit -= bytes;
            return;
        }
        countInThrottle(bytes - allowance.bytes());
        change(bytes == 0 ? schedule -> schedule.unused(used) : schedule -> schedule.sent(used, bytes, endOffset));
    }

    /** Notes that the learner has the log on disk up to an offset. */
    void confirmed(long offset) {
        change(schedule -> schedule.confirmed(copy, offset, System.nanoTime()));
    }

    void end() {
        ended = true;
        change(schedule -> schedule.close(copy));
    }

    private void change(Consumer<CopySchedule<LearnerPace>> change) {
        environment.copies().change(change);
    }
}
