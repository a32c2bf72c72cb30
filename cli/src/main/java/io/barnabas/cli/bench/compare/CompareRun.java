package io.barnabas.cli.bench.compare;

import io.barnabas.cli.bench.load.BenchNodes;
import io.barnabas.cli.bench.load.LimitBench;
import io.barnabas.cli.bench.rules.ComparePlan;
import io.barnabas.cli.bench.rules.Comparison;
import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.NodeUsage;
import io.barnabas.cli.bench.rules.Workload;
import io.barnabas.cli.local.FreePorts;
import io.barnabas.cli.report.Numbers;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.FileTree;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/** Runs two systems in turn, each with fresh nodes in every round, both with the same workloads in the same order. */
public final class CompareRun {

    private static final int NODES = 3;
    private static final double NANOS = 1e9;
    private static final Duration DISK_TIME = Duration.ofSeconds(2);

    private final ComparedSystem baseline;
    private final ComparedSystem candidate;
    private final Settings settings;
    private final PrintWriter progress;
    private final List<Comparison.Run> runs = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    /** By workload: the MB/s that this machine allows. */
    private final Map<String, Double> limits = new HashMap<>();

    private Optional<ComparedCluster> running = Optional.empty();
    private boolean brokenOff;

    /**
     * The settings of a comparison.
     *
     * @param directory the directory for the nodes' data, deleted after each turn unless {@code keep}
     * @param port the first node's client port, or the next free one
     * @param limit whether the throughput of producers is also shown as a share of what the machine allows
     * @param shown how both are set up, for the report
     */
    public record Settings(
            int rounds,
            List<Workload> workloads,
            Path directory,
            int port,
            boolean keep,
            boolean limit,
            Map<String, String> shown) {}

    public CompareRun(ComparedSystem baseline, ComparedSystem candidate, Settings settings, PrintWriter progress) {
        this.baseline = baseline;
        this.candidate = candidate;
        this.settings = settings;
        this.progress = progress;
    }

    /**
     * Runs the comparison.
     *
     * @param afterEach receives the results so far after each workload, so that nothing is lost when the rest is interrupted
     */
    public Comparison run(Consumer<Comparison> afterEach) {
        Thread atExit = new Thread(this::breakOff, "bench-cleanup");
        Runtime.getRuntime().addShutdownHook(atExit);
        if (settings.limit()) {
            measureLimits();
        }
        for (ComparePlan.Turn turn : ComparePlan.turns(settings.rounds(), List.of(baseline.name(), candidate.name()))) {
            if (isBrokenOff()) {
                // The shutdown hook runs, and cleans up.
                return comparison();
            }
            ComparedSystem system = turn.system().equals(baseline.name()) ? baseline : candidate;
            try {
                turn(turn, system, afterEach);
            } catch (CommandFailedException | KafkaException e) {
                failed(turn, "the nodes", e);
            }
        }
        Runtime.getRuntime().removeShutdownHook(atExit);
        if (!settings.keep()) {
            FileTree.delete(settings.directory());
        }
        return comparison();
    }

    private void measureLimits() {
        LimitBench machine = new LimitBench(settings.directory(), DISK_TIME);
        for (Workload workload : settings.workloads()) {
            if (workload.kind() == Workload.Kind.PRODUCE) {
                double limit = machine.throughput(WorkloadRun.producers(workload), workload.integer("partitions"));
                limits.put(workload.name(), limit);
                progress.println(workload.name() + ": this machine allows " + Numbers.text(limit) + " MB/s");
                progress.flush();
            }
        }
    }

    private synchronized boolean isBrokenOff() {
        return brokenOff;
    }

    /**
     * Stops the nodes and deletes their data when this process ends early: no node outlives it, and data stays only with
     * {@code keep}.
     */
    private void breakOff() {
        synchronized (this) {
            brokenOff = true;
            running.ifPresent(ComparedCluster::close);
        }
        if (!settings.keep()) {
            FileTree.delete(settings.directory());
        }
    }

    private synchronized ComparedCluster open(ComparedSystem.Layout layout, List<Integer> ports) {
        if (brokenOff) {
            throw new CommandFailedException("interrupted");
        }
        ComparedCluster cluster = new ComparedCluster(layout, ports);
        running = Optional.of(cluster);
        return cluster;
    }

    private Comparison comparison() {
        return new Comparison(baseline.name(), candidate.name(), settings.shown(), runs, failures);
    }

    private void turn(ComparePlan.Turn turn, ComparedSystem system, Consumer<Comparison> afterEach) {
        Path directory = settings.directory()
                .resolve("round-" + turn.round() + "-" + turn.system().replace(' ', '-'));
        int first = FreePorts.run(settings.port(), NODES)
                .orElseThrow(() -> new CommandFailedException("found no free ports above " + settings.port()));
        List<Integer> ports = IntStream.range(first, first + NODES).boxed().toList();
        PageCache.writeOut();
        long begun = System.nanoTime();
        ComparedSystem.Layout layout = system.layOut(directory, ports);
        long formatted = System.nanoTime();
        try (ComparedCluster cluster = open(layout, ports)) {
            cluster.start();
            Measurement start = start(begun, formatted, System.nanoTime(), cluster.nodes());
            WorkloadRun run = new WorkloadRun(cluster);
            for (Workload workload : settings.workloads()) {
                try {
                    add(turn, workload.kind() == Workload.Kind.START ? start : run.run(workload));
                } catch (CommandFailedException | KafkaException e) {
                    failed(turn, workload.name(), e);
                }
                afterEach.accept(comparison());
            }
        } finally {
            if (!settings.keep()) {
                FileTree.delete(directory);
            }
        }
    }

    private static Measurement start(long begun, long formatted, long serving, BenchNodes nodes) {
        List<Figure> figures = new ArrayList<>();
        figures.add(Figure.low("from nothing to serving", "s", (serving - begun) / NANOS));
        figures.add(Figure.low("formatting", "s", (formatted - begun) / NANOS));
        figures.add(Figure.low("starting", "s", (serving - formatted) / NANOS));
        figures.addAll(nodes.usage().since(NodeUsage.NONE));
        return new Measurement("start", Map.of("nodes", Integer.toString(NODES)), figures, List.of(), List.of());
    }

    private void add(ComparePlan.Turn turn, Measurement measurement) {
        Figure first = measurement.figures().getFirst();
        List<Figure> share = Stream.ofNullable(limits.get(measurement.workload()))
                .map(limit -> Figure.high(
                        "share of the machine's " + Numbers.text(limit) + " MB/s", "%", 100 * first.value() / limit))
                .toList();
        runs.add(new Comparison.Run(turn.round(), turn.system(), measurement.with(share)));
        say(
                turn,
                measurement.workload() + ": " + first.name() + " " + Numbers.text(first.value()) + " " + first.unit());
    }

    private void failed(ComparePlan.Turn turn, String what, Exception failure) {
        String line = what + " failed: " + Failures.line(failure);
        failures.add("round " + turn.round() + ", " + turn.system() + ", " + line);
        say(turn, line);
    }

    private void say(ComparePlan.Turn turn, String line) {
        progress.printf(Locale.ROOT, "round %d of %d, %s, %s%n", turn.round(), settings.rounds(), turn.system(), line);
        progress.flush();
    }
}
