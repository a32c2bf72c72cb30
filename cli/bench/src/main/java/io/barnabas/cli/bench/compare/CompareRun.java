package io.barnabas.cli.bench.compare;

import io.barnabas.cli.bench.load.BenchNodes;
import io.barnabas.cli.bench.load.LimitBench;
import io.barnabas.cli.bench.load.WarmUpLoad;
import io.barnabas.cli.bench.load.Workloads;
import io.barnabas.cli.bench.rules.ComparePlan;
import io.barnabas.cli.bench.rules.Comparison;
import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.NodeUsage;
import io.barnabas.cli.bench.rules.WarmUp;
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
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/**
 * Runs systems in turn, all with the same workloads in the same order. A system gets fresh nodes in every round; they are
 * warmed up once, and stay for all workloads.
 */
public final class CompareRun {

    private static final int NODES = 3;
    private static final double NANOS = 1e9;
    private static final Duration DISK_TIME = Duration.ofSeconds(2);
    private static final Duration LIMIT_TIME = Duration.ofSeconds(5);

    private final List<ComparedSystem> systems;
    private final String baseline;
    private final String candidate;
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
     * @param firstWarmUp the warm-up of fresh nodes, before that of the first workload
     * @param directory the directory for the nodes' data, deleted after each turn unless {@code keep}
     * @param port the first node's client port, or the next free one
     * @param limit whether the throughput of producers is also shown as a share of what the machine allows
     * @param hosts the places of the nodes, which the run closes
     * @param shown how both are set up, for the report
     */
    public record Settings(
            int rounds,
            List<Workload> workloads,
            WarmUp firstWarmUp,
            Path directory,
            int port,
            boolean keep,
            boolean limit,
            Hosts hosts,
            Map<String, String> shown) {}

    /** @param systems the baseline, the candidate, and optionally the floor */
    public CompareRun(List<ComparedSystem> systems, Settings settings, PrintWriter progress) {
        this.baseline = systems.get(0).name();
        this.candidate = systems.get(1).name();
        this.systems = systems.stream()
                .filter(system -> !workloadsOf(system, settings).isEmpty())
                .toList();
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
        sayDuration();
        if (settings.limit()) {
            measureLimits();
        }
        List<String> names = systems.stream().map(ComparedSystem::name).toList();
        for (ComparePlan.Turn turn : ComparePlan.turns(settings.rounds(), names)) {
            if (isBrokenOff()) {
                // The shutdown hook runs, and cleans up.
                return comparison();
            }
            try {
                turn(turn, systems.get(names.indexOf(turn.system())), afterEach);
            } catch (CommandFailedException | KafkaException e) {
                failed(turn, "the nodes", e);
            }
        }
        Runtime.getRuntime().removeShutdownHook(atExit);
        settings.hosts().close();
        if (!settings.keep()) {
            FileTree.delete(settings.directory());
        }
        return comparison();
    }

    private static List<Workload> workloadsOf(ComparedSystem system, Settings settings) {
        return settings.workloads().stream()
                .flatMap(workload -> system.adapt(workload).stream())
                .toList();
    }

    private void sayDuration() {
        ComparePlan.Estimate round = systems.stream()
                .map(system ->
                        ComparePlan.estimate(system.adapt(settings.firstWarmUp()), workloadsOf(system, settings)))
                .reduce(ComparePlan.Estimate.ZERO, ComparePlan.Estimate::plus);
        progress.printf(
                Locale.ROOT,
                "expected duration: %d to %d minutes, depending on how soon the nodes are warm%n",
                round.shortest().multipliedBy(settings.rounds()).toMinutes(),
                round.longest().multipliedBy(settings.rounds()).toMinutes() + 1);
        progress.flush();
    }

    private void measureLimits() {
        LimitBench machine = new LimitBench(settings.directory(), DISK_TIME);
        for (Workload workload : settings.workloads()) {
            if (workload.kind() == Workload.Kind.PRODUCE) {
                double limit = machine.throughput(
                        Workloads.producers(workload.shortenedTo(LIMIT_TIME)), workload.integer("partitions"));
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
            settings.hosts().close();
        }
        if (!settings.keep()) {
            FileTree.delete(settings.directory());
        }
    }

    private synchronized ComparedCluster open(ComparedCluster cluster) {
        if (brokenOff) {
            throw new CommandFailedException("interrupted");
        }
        running = Optional.of(cluster);
        return cluster;
    }

    private Comparison comparison() {
        return new Comparison(baseline, candidate, settings.shown(), runs, failures);
    }

    private void turn(ComparePlan.Turn turn, ComparedSystem system, Consumer<Comparison> afterEach) {
        Path directory = settings.directory()
                .resolve("round-" + turn.round() + "-" + turn.system().replace(' ', '-'));
        int first = FreePorts.run(settings.port(), NODES)
                .orElseThrow(() -> new CommandFailedException("found no free ports above " + settings.port()));
        List<Integer> ports = IntStream.range(first, first + NODES).boxed().toList();
        PageCache.writeOut();
        long begun = System.nanoTime();
        ComparedSystem.Layout layout = system.layOut(directory, ports, settings.hosts());
        long formatted = System.nanoTime();
        try (ComparedCluster cluster =
                open(new ComparedCluster(layout, NODES, system.brokerPorts(ports), directory, settings.hosts()))) {
            cluster.start();
            Measurement start = start(begun, formatted, System.nanoTime(), cluster.nodes());
            WorkloadRun run = new WorkloadRun(system, cluster);
            DataDirectory data = new DataDirectory(directory);
            boolean needsWarmUp = !settings.firstWarmUp().isNone();
            for (Workload workload : workloadsOf(system, settings)) {
                if (workload.kind() == Workload.Kind.START) {
                    add(turn, start);
                    save(afterEach);
                    continue;
                }
                if (needsWarmUp) {
                    measure(
                            turn,
                            WarmUpLoad.NAME,
                            () -> run.warmUp(system.adapt(settings.firstWarmUp())),
                            data,
                            afterEach);
                    needsWarmUp = false;
                }
                measure(turn, workload.name(), () -> run.run(workload), data, afterEach);
            }
        } finally {
            if (!settings.keep()) {
                FileTree.delete(directory);
            }
        }
    }

    private void measure(
            ComparePlan.Turn turn,
            String name,
            Supplier<Measurement> measurement,
            DataDirectory data,
            Consumer<Comparison> afterEach) {
        DataDirectory.Size before = data.size();
        try {
            add(turn, settings.hosts().watch(measurement));
        } catch (CommandFailedException | KafkaException e) {
            failed(turn, name, e);
        }
        save(afterEach);
        data.awaitDeletion(before);
    }

    /** Holds the lock of {@link #breakOff}, so that this process does not end in the middle of writing a report. */
    private synchronized void save(Consumer<Comparison> afterEach) {
        if (!brokenOff) {
            afterEach.accept(comparison());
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
        measurement
                .notes()
                .forEach(note -> say(
                        turn,
                        measurement.workload() + ": " + note.text()
                                + (note.detail().isEmpty() ? "" : " (" + note.detail() + ")")));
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
