package io.barnabas.cli.bench.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The results of one run of one workload.
 *
 * @param workload the workload's name
 * @param settings the settings of the run, in the order in which to show them
 * @param figures the numbers
 * @param curves latencies by percentile
 * @param series values over time
 * @param notes what a reader must know beside the figures
 */
public record Measurement(
        String workload,
        Map<String, String> settings,
        List<Figure> figures,
        List<Curve> curves,
        List<Series> series,
        List<Note> notes) {

    public Measurement {
        settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
        figures = List.copyOf(figures);
        curves = List.copyOf(curves);
        series = List.copyOf(series);
        notes = List.copyOf(notes);
    }

    public Measurement(
            String workload,
            Map<String, String> settings,
            List<Figure> figures,
            List<Curve> curves,
            List<Series> series) {
        this(workload, settings, figures, curves, series, List.of());
    }

    /**
     * A remark on a measurement.
     *
     * @param text the same for all measurements that the remark applies to
     * @param detail the value for this measurement; may be empty
     */
    public record Note(String text, String detail) {}

    /** Returns the value of the first figure with that name. */
    public Optional<Double> value(String figure) {
        return figures.stream()
                .filter(found -> found.name().equals(figure))
                .map(Figure::value)
                .findFirst();
    }

    /** Returns the rated figures of this measurement, each divided by the same figure of another one. */
    public Measurement dividedBy(Measurement other, String name) {
        List<Figure> ratios = figures.stream()
                .filter(figure -> figure.better() != Figure.Better.NEITHER)
                .flatMap(figure -> other.figures.stream()
                        .filter(below -> below.name().equals(figure.name())
                                && below.unit().equals(figure.unit())
                                && below.value() != 0)
                        .map(below -> new Figure(
                                figure.name(),
                                Figure.ratioOf(figure.unit()),
                                figure.value() / below.value(),
                                figure.better())))
                .toList();
        return new Measurement(name, Map.of(), ratios, List.of(), List.of());
    }

    /** Returns the same results with more notes. */
    public Measurement noting(List<Note> more) {
        List<Note> all = new ArrayList<>(notes);
        all.addAll(more);
        return new Measurement(workload, settings, figures, curves, series, all);
    }

    /** Returns the same results under another name. */
    public Measurement named(String name) {
        return new Measurement(name, settings, figures, curves, series, notes);
    }

    /** Returns the same results with another setting at the end. */
    public Measurement showing(String setting, String value) {
        Map<String, String> all = new LinkedHashMap<>(settings);
        all.put(setting, value);
        return new Measurement(workload, all, figures, curves, series, notes);
    }

    /** Returns the same results with more figures at the end. */
    public Measurement with(List<Figure> more) {
        List<Figure> all = new ArrayList<>(figures);
        all.addAll(more);
        return new Measurement(workload, settings, all, curves, series, notes);
    }

    /**
     * Latencies by percentile.
     *
     * @param name the name of what was timed
     * @param points the points, rising in both values
     */
    public record Curve(String name, List<Point> points) {

        /**
         * A percentile with its latency, which that share of all values does not exceed.
         *
         * @param percentile 0 to 100
         * @param millis the latency
         */
        public record Point(double percentile, double millis) {}

        public Curve {
            points = List.copyOf(points);
        }
    }

    /**
     * Successive values of one quantity.
     *
     * @param name the name of the quantity
     * @param unit its unit
     * @param step the step between two values: {@code s} for a value each second, or a word such as {@code kill}
     * @param values the values, the first after one step
     */
    public record Series(String name, String unit, String step, List<Double> values) {

        public Series {
            values = List.copyOf(values);
        }
    }
}
