package io.barnabas.chaos.rules.plan;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;

/**
 * A named series of faults.
 *
 * @param name the name on the command line
 * @param does a short description
 * @param needs the capability that the cluster needs for it
 * @param lanes the number of faults that may be active at the same time
 * @param mayHit the number of nodes that may be impaired at the same time, by the size of the cluster
 * @param hold the duration of a fault
 * @param quiet the pause after a fault
 * @param borne whether the cluster must stay available during the faults; each then begins and is healed only when the
 *     cluster is available
 * @param faults the source of the faults
 */
public record Scenario(
        String name,
        String does,
        Fault.Needs needs,
        int lanes,
        IntUnaryOperator mayHit,
        Span hold,
        Span quiet,
        boolean borne,
        Source faults) {

    /** An inclusive range of durations, in milliseconds. */
    public record Span(int fromMs, int toMs) {

        int draw(SplittableRandom random) {
            return random.nextInt(fromMs, toMs + 1);
        }
    }

    /** A generator of faults. */
    @FunctionalInterface
    public interface Source {

        /** @param turn a counter that rises by one with each fault of this scenario, from a start below {@link #kinds} */
        Fault next(SplittableRandom random, Powers powers, int turn);

        /** Returns the number of kinds of faults that alternate, and that a long enough run must all have. */
        default int kinds() {
            return 1;
        }
    }

    /** A source that uses several sources in rotation. */
    record Rotation(List<Source> sources) implements Source {

        @Override
        public Fault next(SplittableRandom random, Powers powers, int turn) {
            return sources.get(turn % kinds()).next(random, powers, turn);
        }

        @Override
        public int kinds() {
            return sources.size();
        }
    }

    /** The faults of a scenario that checks availability. Each occurs once, and lasts longer if there is more time. */
    record Series(List<IntFunction<Fault>> byDraw) implements Source {

        @Override
        public Fault next(SplittableRandom random, Powers powers, int turn) {
            return byDraw.get(turn % kinds()).apply(random.nextInt(powers.nodes()));
        }

        @Override
        public int kinds() {
            return byDraw.size();
        }
    }

    /** Returns whether new clients must be served during the faults. */
    public boolean checksAvailability() {
        return faults instanceof Series;
    }

    /** Returns whether the scenario is possible in a cluster. */
    public boolean possibleWith(Powers powers) {
        return powers.meet(needs);
    }

    /** Returns a source that picks one of several sources at random for each fault. */
    static Source anyOf(List<Source> sources) {
        return (random, powers, turn) ->
                sources.get(random.nextInt(sources.size())).next(random, powers, turn);
    }
}
