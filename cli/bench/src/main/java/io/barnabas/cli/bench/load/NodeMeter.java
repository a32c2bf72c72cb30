package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Allocations;
import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.NodeUsage;
import io.barnabas.cli.bench.rules.Rates;
import io.barnabas.cli.bench.rules.Slices;
import io.barnabas.cli.bench.rules.WarmUp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Measures what the records of some producers cost the nodes. Create it after the warm-up. */
final class NodeMeter {

    private static final double KILO = 1e3;
    private static final double GIGA = 1e9;

    private final BenchNodes nodes;
    private final List<BenchSender> senders;
    private final Optional<Allocations> allocationsBefore;
    private final NodeUsage before;
    private final long begun;
    private final long requestsBefore;
    /** The nodes' CPU time at the start, and at the end of each slice. */
    private final List<Double> cpuSeconds = new ArrayList<>();

    NodeMeter(BenchNodes nodes, List<BenchSender> senders) {
        this.nodes = nodes;
        this.senders = senders;
        // The thread dumps come first here and last at the end, so that their cost is not counted.
        this.allocationsBefore = nodes.allocations();
        this.before = nodes.usage();
        this.begun = System.nanoTime();
        this.requestsBefore = requests();
        cpuSeconds.add(before.cpuSeconds());
    }

    private long requests() {
        return senders.stream().mapToLong(BenchSender::requests).sum();
    }

    /** Notes the CPU time if a slice ends with this second of the measurement. */
    void afterSecond(int second) {
        if (second % Slices.SECONDS == 0) {
            cpuSeconds.add(nodes.cpuSeconds());
        }
    }

    /**
     * Returns the cost in all and for each request; nothing if the nodes are not known.
     *
     * @param byByte whether to add the cost of a gigabyte, which says little for a light load
     */
    List<Figure> figures(Rates acknowledged, boolean byByte) {
        if (!nodes.areKnown()) {
            return List.of();
        }
        NodeUsage after = nodes.usage();
        double seconds = (System.nanoTime() - begun) / GIGA;
        double requests = Math.max(1, requests() - requestsBefore);
        List<Figure> figures = new ArrayList<>();
        if (byByte && acknowledged.bytes() > 0) {
            figures.addAll(after.since(before, acknowledged.bytes(), cpuBySlice(acknowledged)));
        } else {
            figures.addAll(after.since(before));
            figures.add(Figure.low("CPU of the nodes", "cores", (after.cpuSeconds() - before.cpuSeconds()) / seconds));
        }
        figures.addAll(after.fsyncsSince(before, seconds, "s"));
        figures.add(WarmUp.compiling(before, after));
        figures.add(Figure.plain("each produce request", "records", acknowledged.records() / requests));
        figures.add(Figure.plain(
                "each produce request", "thread switches", (after.switches() - before.switches()) / requests));
        allocationsBefore
                .flatMap(earlier -> nodes.allocations().map(now -> now.since(earlier)))
                .ifPresent(bytes ->
                        figures.add(Figure.plain("each produce request", "KB allocated", bytes / KILO / requests)));
        return figures;
    }

    private List<Double> cpuBySlice(Rates acknowledged) {
        List<Double> secondsPerGigabyte = new ArrayList<>();
        for (int slice = 0; slice + 1 < cpuSeconds.size(); slice++) {
            long bytes = acknowledged.bytesIn(slice);
            if (bytes > 0) {
                secondsPerGigabyte.add((cpuSeconds.get(slice + 1) - cpuSeconds.get(slice)) / (bytes / GIGA));
            }
        }
        return secondsPerGigabyte;
    }
}
