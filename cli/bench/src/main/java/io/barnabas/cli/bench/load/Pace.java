package io.barnabas.cli.bench.load;

import io.barnabas.cli.shared.Pause;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;

/** Spaces the units of work of the workers that share it. */
final class Pace {

    /** More than one, because a unit may have to wait for the aftermath of the same client's previous one. */
    private static final int UNITS_PER_TURN = 3;

    private final boolean inTurn;
    private final Duration longestPause;
    private final Lock turn = new ReentrantLock(/* fair= */ true);

    /**
     * Creates the pace of one load.
     *
     * @param inTurn whether only one worker works at a time. That times a lone client, with coordinators on various nodes.
     * @param longestPause the limit of a random pause before each unit, which keeps workers from falling into step
     */
    Pace(boolean inTurn, Duration longestPause) {
        this.inTurn = inTurn;
        this.longestPause = longestPause;
    }

    /** Calls {@code unit} with 0, 1, ... until the load ends. The first unit, which opens the connections, needs no turn. */
    void repeat(RunningLoad.Tally tally, LongConsumer unit) {
        unit.accept(0);
        for (long first = 1; tally.isRunning(); first += UNITS_PER_TURN) {
            if (inTurn) {
                turn.lock();
                try {
                    work(tally, unit, first);
                } finally {
                    turn.unlock();
                }
            } else {
                work(tally, unit, first);
            }
        }
    }

    private void work(RunningLoad.Tally tally, LongConsumer unit, long first) {
        for (long number = first; number < first + UNITS_PER_TURN && tally.isRunning(); number++) {
            if (longestPause.isPositive()) {
                Pause.of(Duration.ofNanos(ThreadLocalRandom.current().nextLong(longestPause.toNanos())));
            }
            unit.accept(number);
        }
    }
}
