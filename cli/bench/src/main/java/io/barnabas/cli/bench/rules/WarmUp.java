package io.barnabas.cli.bench.rules;

import java.time.Duration;
import java.util.List;

/**
 * Decides when nodes are warm: when compiling took less than {@link #WARM_PERCENT} of their CPU time in the last
 * {@code minimum} seconds.
 *
 * @param minimum the shortest warm-up; zero for none at all
 * @param limit the time after which the warm-up ends even if the nodes still compile
 */
public record WarmUp(Duration minimum, Duration limit) {

    public static final WarmUp NONE = fixed(Duration.ZERO);

    public static final int WARM_PERCENT = 5;

    private static final String TIME = "warm-up";
    private static final String COMPILING = "compiling while measured";

    /** Returns the figure for the seconds that a warm-up took. */
    public static Figure time(double seconds) {
        return Figure.plain(TIME, "s", seconds);
    }

    public static double secondsIn(Measurement measurement) {
        return measurement.value(TIME).orElse(0.0);
    }

    /** Returns the figure by which {@link #wasCold} judges a measurement. */
    public static Figure compiling(NodeUsage before, NodeUsage after) {
        return Figure.plain(COMPILING, "%", after.compilingPercentSince(before));
    }

    /** Whether the nodes compiled too much during a measurement, which they may do even after a quiet end of the warm-up. */
    public static boolean wasCold(Measurement measurement) {
        return measurement.value(COMPILING).orElse(0.0) >= WARM_PERCENT;
    }

    /** Returns a warm-up that does not depend on the nodes. */
    public static WarmUp fixed(Duration time) {
        return new WarmUp(time, time);
    }

    /** Returns the same warm-up with that limit, if it is lower. */
    public WarmUp limitedTo(Duration time) {
        return time.compareTo(limit) < 0 ? new WarmUp(minimum, time) : this;
    }

    public boolean isNone() {
        return minimum.isZero();
    }

    /** Returns how long the warm-up takes if the nodes never get warm. */
    public Duration longest() {
        return isNone() || limit.compareTo(minimum) < 0 ? minimum : limit;
    }

    /** Describes the duration, for the settings of a report. */
    public String shown() {
        return minimum.toSeconds() + (longest().equals(minimum) ? "" : " to " + limit.toSeconds()) + " s";
    }

    /** @param bySecond the nodes' usage at the start, and after each second since */
    public boolean isOver(List<NodeUsage> bySecond) {
        int elapsed = bySecond.size() - 1;
        return elapsed >= longest().toSeconds()
                || (elapsed >= minimum.toSeconds() && compilingPercent(bySecond) < WARM_PERCENT);
    }

    /** The figures of a warm-up. */
    public record Outcome(List<Figure> figures) {

        /** The outcome if there was no warm-up, or the nodes' usage is not known. */
        public static final Outcome UNKNOWN = new Outcome(List.of());

        public Measurement addTo(Measurement measurement) {
            return measurement.with(figures);
        }
    }

    public Outcome outcome(List<NodeUsage> bySecond) {
        return new Outcome(List.of(
                time(bySecond.size() - 1),
                Figure.plain("compiling at the end of the warm-up", "%", compilingPercent(bySecond))));
    }

    private double compilingPercent(List<NodeUsage> bySecond) {
        int from = (int) Math.max(0, bySecond.size() - 1 - minimum.toSeconds());
        return bySecond.getLast().compilingPercentSince(bySecond.get(from));
    }
}
