package io.barnabas.chaos.run;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.cluster.ClusterPair;
import io.barnabas.chaos.rules.Promises;
import io.barnabas.chaos.rules.check.Report;
import io.barnabas.chaos.run.load.Inspections;
import io.barnabas.chaos.run.load.Journal;
import io.barnabas.chaos.run.load.Recorder;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs a plan of any kind: starts its clusters and clients, executes its steps, heals, reads back, and judges the journal. */
public final class ChaosRun {
    private ChaosRun() {}

    /**
     * The result of a run.
     *
     * @param execution closed, for the figures that it has collected
     * @param report the checks of all promises
     */
    public record Result<E>(E execution, Report report) {}

    /** Returns the journal file in a run's directory. */
    public static Path journal(Path directory) {
        return directory.resolve("journal.jsonl");
    }

    /**
     * Runs a plan on new clusters.
     *
     * @param tell receives progress messages
     * @throws CommandFailedException when a cluster does not start
     */
    public static <E extends Execution<?>> Result<E> run(RunPlan<E> plan, Consumer<String> tell)
            throws IOException, InterruptedException {
        RunPlan.Setup setup = plan.setup();
        Path file = journal(setup.directory());
        E execution;
        try (Journal journal = new Journal(file);
                Closeable _ = plan.startServices()) {
            execution = runOnNewClusters(plan, setup, new Recorder(System::nanoTime, journal, plan::observe), tell);
        }
        return new Result<>(execution, Promises.examine(Journal.of(file)));
    }

    private static <E extends Execution<?>> E runOnNewClusters(
            RunPlan<E> plan, RunPlan.Setup setup, Recorder recorder, Consumer<String> tell)
            throws IOException, InterruptedException {
        if (setup.second().isEmpty()) {
            try (ChaosCluster cluster = ChaosCluster.start(setup.first(), tell)) {
                return runOn(plan, stage(setup, cluster, Optional.empty(), recorder, tell));
            }
        }
        try (ClusterPair pair = ClusterPair.start(setup.first(), setup.second().get(), setup.delay(), tell)) {
            return runOn(plan, stage(setup, pair.first(), Optional.of(pair), recorder, tell));
        }
    }

    /** Begins the journal and the commentary. */
    private static RunPlan.Stage stage(
            RunPlan.Setup setup,
            ChaosCluster first,
            Optional<ClusterPair> pair,
            Recorder recorder,
            Consumer<String> tell) {
        recorder.started(setup.name(), setup.seed(), setup.nodes(), System.currentTimeMillis());
        List<String> troubles = new ArrayList<>();
        return new RunPlan.Stage(first, pair, recorder, new Commentary(tell, troubles, System.nanoTime()), troubles);
    }

    private static <E extends Execution<?>> E runOn(RunPlan<E> plan, RunPlan.Stage stage)
            throws IOException, InterruptedException {
        E execution = plan.prepare(stage);
        // Only a variable of this type lets the compiler infer the type of the steps.
        Execution<?> running = execution;
        execute(running);
        execution.noteFindings();
        List<ChaosCluster> clusters = new ArrayList<>(List.of(stage.first()));
        stage.pair().map(ClusterPair::second).ifPresent(clusters::add);
        clusters.addAll(execution.otherClusters());
        Inspections.finish(clusters, execution.unresolved(), stage.recorder());
        return execution;
    }

    private static <S> void execute(Execution<S> execution) throws IOException, InterruptedException {
        try (execution) {
            execution.startClients();
            for (S step : execution.steps()) {
                if (!execution.execute(step)) {
                    break;
                }
            }
            execution.heal();
            execution.readBack();
        }
    }
}
