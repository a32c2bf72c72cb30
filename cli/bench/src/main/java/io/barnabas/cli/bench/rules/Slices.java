package io.barnabas.cli.bench.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects latencies by slices of ten seconds. The lowest and highest slice give a figure a range even in a single round.
 * Not safe for several threads.
 */
public final class Slices {

    public static final int SECONDS = 10;

    private static final long NANOS = Duration.ofSeconds(SECONDS).toNanos();

    private final List<Latencies> slices = new ArrayList<>();

    /** Returns the number of complete slices in that time; 0 if there are too few for a range. */
    public static int in(Duration time) {
        int complete = (int) (time.toSeconds() / SECONDS);
        return complete < 2 ? 0 : complete;
    }

    /** @param elapsedNanos the time since the measurement began */
    public void record(long elapsedNanos, long latencyNanos) {
        slice((int) (Math.max(0, elapsedNanos) / NANOS)).record(latencyNanos);
    }

    /** Adds the latencies of another instance that began at the same time. */
    public void add(Slices other) {
        for (int i = 0; i < other.slices.size(); i++) {
            slice(i).add(other.slices.get(i));
        }
    }

    private Latencies slice(int index) {
        while (slices.size() <= index) {
            slices.add(new Latencies());
        }
        return slices.get(index);
    }

    public Latencies all() {
        Latencies all = new Latencies();
        slices.forEach(all::add);
        return all;
    }

    /** Returns the percentiles of all latencies, each with its values in the complete slices of the measured time. */
    public List<Figure> figures(String name, Duration time) {
        List<List<Figure>> bySlice = slices.stream()
                .limit(in(time))
                .filter(slice -> slice.count() > 0)
                .map(slice -> slice.figures(name))
                .toList();
        List<Figure> figures = new ArrayList<>();
        for (Figure figure : all().figures(name)) {
            int index = figures.size();
            figures.add(figure.withParts(
                    bySlice.stream().map(slice -> slice.get(index).value()).toList()));
        }
        return figures;
    }
}
