package io.barnabas.cli.bench.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The units of work, such as records or commits, that a load has completed in consecutive slices, and what they cost the
 * nodes. Each figure has its values in the complete {@link Slices} as parts.
 */
public record WorkDone(List<Slice> slices) {

    private static final double NANOS = 1e9;
    private static final double MICROS = 1e6;
    private static final double MEGA = 1e6;
    private static final double MIN_SHARE_OF_RATE = 0.9;

    /** One part of a measurement, with the nodes' usage at its start and at its end. */
    public record Slice(Duration time, long units, Latencies latencies, NodeUsage before, NodeUsage after) {

        public double perSecond() {
            return units / (time.toNanos() / NANOS);
        }

        /** Returns the CPU time without that of the JIT compilers, which a node that has run for long does not need. */
        public double cpuMicrosPerUnit() {
            return after.cpuSecondsWithoutCompilingSince(before) * MICROS / units;
        }

        public double switchesPerUnit() {
            return (after.switches() - before.switches()) / (double) units;
        }

        private Slice plus(Slice next) {
            Latencies both = new Latencies();
            both.add(latencies);
            both.add(next.latencies);
            return new Slice(time.plus(next.time), units + next.units, both, before, next.after);
        }
    }

    public WorkDone {
        slices = List.copyOf(slices);
    }

    public Slice total() {
        return slices.stream().reduce(Slice::plus).orElseThrow();
    }

    /** @param unit the unit of work, in the singular */
    public Figure rate(String name, String unit) {
        return Figure.high(name, unit + "s/s", total().perSecond()).withParts(parts(Slice::perSecond));
    }

    /** @param size the bytes of a unit */
    public Figure throughput(int size) {
        ToDoubleFunction<Slice> megabytes = slice -> slice.perSecond() * size / MEGA;
        return Figure.high("throughput", "MB/s", megabytes.applyAsDouble(total()))
                .withParts(parts(megabytes));
    }

    public List<Figure> latencies(String name) {
        List<Figure> figures = new ArrayList<>();
        for (Figure figure : total().latencies().figures(name)) {
            int index = figures.size();
            figures.add(figure.withParts(
                    parts(slice -> slice.latencies().figures(name).get(index).value())));
        }
        return figures;
    }

    /** Returns the cost of a unit, and the nodes' memory at the end; nothing if their usage is not known. */
    public List<Figure> cost(String unit) {
        Slice total = total();
        if (total.after().equals(NodeUsage.NONE)) {
            return List.of();
        }
        List<Figure> figures = new ArrayList<>();
        figures.add(Figure.low("CPU of the nodes without compiling", "µs/" + unit, total.cpuMicrosPerUnit())
                .withParts(parts(Slice::cpuMicrosPerUnit)));
        figures.add(Figure.low("thread switches of the nodes", "/" + unit, total.switchesPerUnit())
                .withParts(parts(Slice::switchesPerUnit)));
        figures.addAll(total.after().fsyncsSince(total.before(), total.units(), unit));
        figures.addAll(total.after().since(total.before()));
        figures.add(WarmUp.compiling(total.before(), total.after()));
        return figures;
    }

    /** Returns a note if a load with a fixed rate fell behind, since its costs then belong to another rate. */
    public List<Measurement.Note> shortfall(double perSecond) {
        double share = total().perSecond() / perSecond;
        return perSecond <= 0 || share >= MIN_SHARE_OF_RATE
                ? List.of()
                : List.of(new Measurement.Note("did not keep up with the rate", Math.round(100 * share) + " % of it"));
    }

    private List<Double> parts(ToDoubleFunction<Slice> value) {
        // The edges of a slice are late by varying milliseconds.
        Duration complete = Duration.ofSeconds(Slices.SECONDS).minusMillis(500);
        return slices.stream()
                .filter(slice -> slice.units() > 0 && slice.time().compareTo(complete) > 0)
                .map(value::applyAsDouble)
                .toList();
    }
}
