package io.barnabas.cli.bench.compare;

import io.barnabas.cli.bench.load.LimitBench;
import io.barnabas.cli.bench.load.Workloads;
import io.barnabas.cli.bench.rules.ComparePlan;
import io.barnabas.cli.bench.rules.Comparison;
import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.bench.rules.Workload;
import io.barnabas.cli.conditions.HostCommandException;
import io.barnabas.cli.report.Numbers;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/**
 * Runs one workload after the other. In each of its rounds, every system has a turn. A cluster starts with the first turn that
 * needs it, and runs until the last one, unless a turn fails or leaves it changed.
 */
public final class CompareRun {

    private static final Duration DISK_TIME = Duration.ofSeconds(2);
    private static final Duration LIMIT_TIME = Duration.ofSeconds(5);

    private final List<ComparedSystem> systems;
    private final Settings settings;
    private final PrintWriter progress;
    private final KeptClusters clusters;
    private final List<Comparison.Run> runs = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    /** By workload: the MB/s that this machine allows. */
    private final Map<String, Double> limits = new HashMap<>();

    private boolean brokenOff;

    /**
     * The settings of a comparison.
     *
     * @param firstWarmUp the warm-up of a new cluster, before that of its first workload without conditions
     * @param directory the directory for the nodes' data, deleted at the end unless {@code keep}
     * @param port the first node's client port, or the next free one
     * @param limit whether the throughput of producers is also shown as a share of what the machine allows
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
            Map<String, String> shown) {}

    /** @param workload the workload as the system runs it */
    private record Turn(ComparedSystem system, Workload workload) {

        KeptClusters.Key key() {
            return new KeptClusters.Key(system.owner(), workload.shape());
        }
    }

    /** @param systems the baseline, the candidate, and optionally Kafka with fsync and the floor */
    public CompareRun(List<ComparedSystem> systems, Settings settings, PrintWriter progress) {
        this.systems = List.copyOf(systems);
        this.settings = settings;
        this.progress = progress;
        this.clusters = new KeptClusters(settings);
    }

    /**
     * Runs the comparison.
     *
     * @param afterEach receives the results so far after each turn, so that nothing is lost when the rest is interrupted
     */
    public Comparison run(Consumer<Comparison> afterEach) {
        Thread atExit = new Thread(this::breakOff, "bench-cleanup");
        Runtime.getRuntime().addShutdownHook(atExit);
        try (clusters) {
            clusters.checkHosts();
            sayDuration();
            if (settings.limit()) {
                measureLimits();
            }
            List<List<Workload>> groups = ComparePlan.groups(settings.workloads());
            for (int i = 0; i < groups.size() && !isBrokenOff(); i++) {
                clusters.retainOnly(groups.stream()
                        .skip(i)
                        .flatMap(group -> turns(group).stream())
                        .filter(turn ->
                                turn.system().withoutNodes(turn.workload()).isEmpty())
                        .map(Turn::key)
                        .collect(Collectors.toSet()));
                runRounds(groups.get(i), afterEach);
            }
        } finally {
            if (!isBrokenOff()) {
                Runtime.getRuntime().removeShutdownHook(atExit);
            }
        }
        return comparison(!isBrokenOff());
    }

    private List<Turn> turns(List<Workload> workloads) {
        return workloads.stream()
                .flatMap(workload -> systems.stream()
                        .flatMap(system -> system.adapt(workload).map(own -> new Turn(system, own)).stream()))
                .toList();
    }

    private void sayDuration() {
        ComparePlan.Estimate all = turns(settings.workloads()).stream()
                .collect(Collectors.groupingBy(
                        turn -> turn.system().owner(), Collectors.mapping(Turn::workload, Collectors.toList())))
                .entrySet()
                .stream()
                .map(own -> ComparePlan.estimate(
                        own.getKey().adapt(settings.firstWarmUp()), own.getValue(), settings.rounds()))
                .reduce(ComparePlan.Estimate.ZERO, ComparePlan.Estimate::plus);
        progress.printf(
                Locale.ROOT,
                "expected duration: %d to %d minutes, depending on how soon the nodes are warm%n",
                all.shortest().toMinutes(),
                all.longest().toMinutes() + 1);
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
    private synchronized void breakOff() {
        brokenOff = true;
        clusters.close();
    }

    private Comparison comparison(boolean isFinished) {
        List<String> failed = new ArrayList<>(failures);
        if (!isFinished) {
            failed.add("the comparison has not finished");
        }
        return new Comparison(systems.get(0).name(), systems.get(1).name(), settings.shown(), runs, failed);
    }

    /** Runs all rounds of a workload, or of a pair. */
    private void runRounds(List<Workload> group, Consumer<Comparison> afterEach) {
        List<Turn> turns = turns(group);
        for (int round = 1; round <= settings.rounds(); round++) {
            for (Turn turn : ComparePlan.order(turns, round)) {
                attempt(round, turn, this::take);
                save(afterEach);
            }
            if (group.size() > 1) {
                addRatios(round, group.getFirst(), group.getLast());
            }
        }
        for (Turn turn : turns) {
            if (turn.system().equals(turn.system().owner())) {
                attempt(settings.rounds(), turn, this::finish);
            }
        }
        save(afterEach);
    }

    /** Runs a step of a turn. A failure ends the cluster, whose state is then unknown. */
    private void attempt(int round, Turn turn, BiConsumer<Integer, Turn> step) {
        if (isBrokenOff() || clusters.isUnstartable(turn.key())) {
            return;
        }
        try {
            step.accept(round, turn);
        } catch (CommandFailedException | HostCommandException | KafkaException e) {
            String line = (clusters.isUnstartable(turn.key())
                            ? "the nodes"
                            : turn.workload().name())
                    + " failed: " + Failures.line(e);
            failures.add("round " + round + ", " + turn.system().name() + ", " + line);
            say(round, turn, line);
            clusters.discard(turn.key());
        }
    }

    private void take(int round, Turn turn) {
        ComparedSystem system = turn.system();
        Workload workload = turn.workload();
        KeptClusters.Key key = turn.key();
        Optional<Function<Path, Measurement>> alone = system.withoutNodes(workload);
        if (alone.isPresent()) {
            add(round, turn, clusters.undisturbed(key, () -> alone.get().apply(settings.directory())));
            return;
        }
        if (workload.kind() == Workload.Kind.START) {
            clusters.discard(key);
            add(
                    round,
                    turn,
                    clusters.undisturbed(key, () -> clusters.get(key).startUp().named(workload.name())));
            return;
        }
        KeptCluster cluster = clusters.get(key);
        if (!workload.countsWaits()) {
            cluster.warmUpOnce(system.adapt(settings.firstWarmUp())).ifPresent(warmUp -> add(round, turn, warmUp));
        }
        WorkloadRun run = cluster.runOf(system, workload);
        add(round, turn, clusters.undisturbed(key, () -> cluster.with(system.turnSettings(), run::round)));
        if (workload.kind() == Workload.Kind.JOIN) {
            // It has a node more now.
            clusters.discard(key);
        }
    }

    /** The live heap is measured only here, because the full collection would change the rounds after it. */
    private void finish(int round, Turn turn) {
        clusters.find(turn.key())
                .map(cluster -> cluster.finish(turn.workload()))
                .filter(memory -> !memory.isEmpty())
                .map(memory -> new Measurement(turn.workload().name(), Map.of(), memory, List.of(), List.of()))
                .ifPresent(memory ->
                        runs.add(new Comparison.Run(round, turn.system().name(), memory)));
    }

    /** Holds the lock of {@link #breakOff}, so that this process does not end in the middle of writing a report. */
    private synchronized void save(Consumer<Comparison> afterEach) {
        if (!brokenOff) {
            afterEach.accept(comparison(false));
        }
    }

    private void add(int round, Turn turn, Measurement measurement) {
        Figure first = measurement.figures().getFirst();
        List<Figure> share = Stream.ofNullable(limits.get(measurement.workload()))
                .map(limit -> Figure.high(
                        "share of the machine's " + Numbers.text(limit) + " MB/s", "%", 100 * first.value() / limit))
                .toList();
        boolean cold = !turn.workload().countsWaits() && WarmUp.wasCold(measurement);
        runs.add(new Comparison.Run(round, turn.system().name(), measurement.with(share), cold));
        say(
                round,
                turn,
                measurement.workload() + ": " + first.name() + " " + Numbers.text(first.value()) + " " + first.unit()
                        + (cold ? " (cold)" : ""));
        measurement
                .notes()
                .forEach(note -> say(
                        round,
                        turn,
                        measurement.workload() + ": " + note.text()
                                + (note.detail().isEmpty() ? "" : " (" + note.detail() + ")")));
    }

    /** Adds the second workload of a pair divided by the first, for each system that has run both in this round. */
    private void addRatios(int round, Workload first, Workload second) {
        for (ComparedSystem system : systems) {
            find(round, system, first)
                    .flatMap(below -> find(round, system, second)
                            .map(above -> new Comparison.Run(
                                    round,
                                    system.name(),
                                    above.measurement().dividedBy(below.measurement(), first.group()),
                                    above.cold() || below.cold())))
                    .filter(ratios -> !ratios.measurement().figures().isEmpty())
                    .ifPresent(runs::add);
        }
    }

    private Optional<Comparison.Run> find(int round, ComparedSystem system, Workload workload) {
        return runs.reversed().stream()
                .filter(run -> run.round() == round
                        && run.system().equals(system.name())
                        && run.measurement().workload().equals(workload.name()))
                .findFirst();
    }

    private void say(int round, Turn turn, String line) {
        progress.printf(
                Locale.ROOT,
                "round %d of %d, %s, %s%n",
                round,
                settings.rounds(),
                turn.system().name(),
                line);
        progress.flush();
    }
}
