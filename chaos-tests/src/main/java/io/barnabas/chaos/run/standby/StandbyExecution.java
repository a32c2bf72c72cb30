package io.barnabas.chaos.run.standby;

import io.barnabas.chaos.cluster.ClusterPair;
import io.barnabas.chaos.rules.check.Report;
import io.barnabas.chaos.rules.checkpoint.LagNotUnderstated;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.rules.history.Round;
import io.barnabas.chaos.rules.history.Write;
import io.barnabas.chaos.rules.plan.RoundPlan;
import io.barnabas.chaos.run.Execution;
import io.barnabas.chaos.run.RunPlan;
import io.barnabas.chaos.run.load.Inspections;
import io.barnabas.chaos.run.load.facts.FactRecorder;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.KafkaException;

/** The rounds of a standby run on their running clusters. A round that does not end is a trouble, and the last one. */
public final class StandbyExecution implements Execution<RoundPlan> {
    /** Added to the line's delay: a fetch reports the source's end as it was when the response left. */
    private static final Duration LAG_TOLERANCE = Duration.ofMillis(200);

    private final StandbyPlan.Options options;
    private final RunPlan.Stage stage;
    private final ClusterPair pair;
    private final RoundSite east;
    private final RoundSite west;
    private final FactRecorder recorder;
    private final Rounds rounds;
    private final LagNotUnderstated lag = new LagNotUnderstated();
    private final List<StandbyPlan.RoundFigures> figures = new ArrayList<>();

    StandbyExecution(StandbyPlan.Options options, RunPlan.Stage stage) {
        this.options = options;
        this.stage = stage;
        this.pair = stage.pair().orElseThrow();
        this.east = new RoundSite(StandbyPlan.EAST, pair.first(), options.directory(), stage.commentary());
        this.west = new RoundSite(StandbyPlan.WEST, pair.second(), options.directory(), stage.commentary());
        this.recorder = new FactRecorder(stage.recorder());
        this.rounds = new Rounds(pair, east, west, stage.commentary(), options.seed(), recorder);
    }

    /** A part of a round. */
    private interface Part {
        void run() throws InterruptedException;
    }

    @Override
    public void startClients() throws InterruptedException {
        attempt(rounds::prepare);
    }

    @Override
    public List<RoundPlan> steps() {
        return RoundPlan.of(options.seed(), options.rounds());
    }

    @Override
    public boolean execute(RoundPlan step) throws InterruptedException {
        if (stage.troubles().isEmpty()) {
            attempt(() -> runRound(step));
        }
        return stage.troubles().isEmpty();
    }

    private void attempt(Part part) throws InterruptedException {
        try {
            part.run();
        } catch (IllegalStateException | CommandFailedException | KafkaException e) {
            stage.commentary().note(List.of("round " + (figures.size() + 1) + " did not end: " + Causes.message(e)));
        }
    }

    private void runRound(RoundPlan plan) throws InterruptedException {
        Round round =
                rounds.run(plan, options.clusters().delay().plus(LAG_TOLERANCE).toMillis());
        recorder.note(round);
        lag.check(recorder.facts());
        List<Write> committed = recorder.facts().committed(round);
        recorder.note(new Fact.Checkpoint());
        StandbyPlan.RoundFigures done = new StandbyPlan.RoundFigures(
                round.number(),
                round.drained(),
                committed.size(),
                (int) committed.stream().filter(round::isBeyondFork).count(),
                rounds.lastFailover().toMillis());
        figures.add(done);
        stage.commentary()
                .say("    " + done.acknowledged() + " records were acknowledged, " + done.beyondFork()
                        + " beyond the reported ends");
    }

    /** Does nothing, since each round heals its own faults. */
    @Override
    public void heal() {}

    /** Compares only the replicas, since each round reads its own records back. */
    @Override
    public void readBack() throws InterruptedException {
        rounds.stop();
        if (stage.troubles().isEmpty()) {
            Inspections.compareReplicas(pair.first(), stage.recorder());
            Inspections.compareReplicas(pair.second(), stage.recorder());
        }
    }

    @Override
    public void close() {
        try (east;
                west) {
            rounds.stop();
        } catch (InterruptedException e) {
            throw Waits.UNCHECKED.interrupted(e);
        }
    }

    @Override
    public void noteFindings() {
        List.of(east, west)
                .forEach(site -> stage.recorder().note(site.machines().unexplainedEnds()));
    }

    @Override
    public List<String> unresolved() {
        return stage.troubles();
    }

    StandbyPlan.Outcome outcome(Report report) {
        return new StandbyPlan.Outcome(pair.description(), figures, report.tried(), lag.figures(), stage.troubles());
    }
}
