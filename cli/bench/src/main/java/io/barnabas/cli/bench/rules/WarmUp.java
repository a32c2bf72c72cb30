package io.barnabas.cli.bench.rules;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * Decides when nodes are warm: when compiling took less than {@link #WARM_PERCENT} of their CPU time in the last
 * {@code minimum} seconds.
 *
 * @param minimum the shortest warm-up; zero for none at all
 * @param limit the time after which the warm-up ends even if the nodes still compile
 */
public record WarmUp(Duration minimum, Duration limit) {

    public static final WarmUp NONE = fixed(Duration.ZERO);

    public static final int WARM_PERCENT = 2;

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

    /** The figures of a warm-up, with a note if it has reached its limit. */
    public record Outcome(List<Figure> figures, List<Measurement.Note> notes) {

        /** The outcome if there was no warm-up, or the nodes' usage is not known. */
        public static final Outcome UNKNOWN = new Outcome(List.of(), List.of());

        public Measurement addTo(Measurement measurement) {
            return measurement.with(figures).noting(notes);
        }
    }

    public Outcome outcome(List<NodeUsage> bySecond) {
        int elapsed = bySecond.size() - 1;
        double percent = compilingPercent(bySecond);
        Measurement.Note cold = new Measurement.Note(
                "the warm-up reached its limit with compiling still above " + WARM_PERCENT + " % of the CPU time",
                String.format(Locale.ROOT, "%.1f %% after %d s", percent, elapsed));
        return new Outcome(
                List.of(
                        Figure.plain("warm-up", "s", elapsed),
                        Figure.plain("compiling at the end of the warm-up", "%", percent)),
                percent < WARM_PERCENT ? List.of() : List.of(cold));
    }

    private double compilingPercent(List<NodeUsage> bySecond) {
        int from = (int) Math.max(0, bySecond.size() - 1 - minimum.toSeconds());
        return bySecond.getLast().compilingPercentSince(bySecond.get(from));
    }
}
