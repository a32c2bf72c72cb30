package io.barnabas.chaos.run.standby;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.cluster.ClusterPair;
import io.barnabas.chaos.rules.Promises;
import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.checkpoint.LagFigures;
import io.barnabas.chaos.rules.checkpoint.LagNotUnderstated;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.rules.history.Round;
import io.barnabas.chaos.rules.history.Write;
import io.barnabas.chaos.rules.plan.RoundPlan;
import io.barnabas.chaos.run.Commentary;
import io.barnabas.chaos.run.ScenarioPlan;
import io.barnabas.chaos.run.load.Inspections;
import io.barnabas.chaos.run.load.Journal;
import io.barnabas.chaos.run.load.Recorder;
import io.barnabas.chaos.run.load.facts.FactRecorder;
import io.barnabas.chaos.run.load.facts.GroupReader;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;

/** A whole run: it starts two clusters, executes the rounds of a seed, and checks the journal. */
public final class StandbyPlan {

    /** Added to the line's delay: a fetch reports the source's end as it was when the response left. */
    private static final Duration LAG_TOLERANCE = Duration.ofMillis(200);

    /** Most nodes live for two rounds, in which the optimizing compiler would only take CPU time from the others. */
    private static final String JAVA_OPTIONS = "-Xmx256m -XX:TieredStopAtLevel=1";

    private static final Map<String, String> NODE_SETTINGS = Map.of(
            "log.cleaner.backoff.ms", "500",
            "group.initial.rebalance.delay.ms", "0",
            "group.min.session.timeout.ms", Integer.toString(GroupReader.SESSION_TIMEOUT_MS));

    /**
     * The options of a run.
     *
     * @param home the unpacked distribution
     * @param directory the directory for the journal, the clusters and the log of the commands
     */
    public record Options(Path home, Path directory, long seed, int rounds, Clusters clusters) {}

    /**
     * The clusters of a run.
     *
     * @param firstNodes the size of the cluster that is the source in odd rounds
     * @param delay the delay between the clusters in each direction
     * @param settings additional settings of every node
     * @param namespaces whether to try to give each node its own network namespace
     */
    public record Clusters(
            int firstNodes, int secondNodes, Duration delay, Map<String, String> settings, boolean namespaces) {}

    /**
     * The result of a run.
     *
     * @param network a description of the network that was used
     * @param rounds the rounds that were completed
     * @param troubles the reason why the run ended early, if it did
     */
    public record Outcome(
            String network,
            List<RoundFigures> rounds,
            List<Judgement> judgements,
            List<LagFigures> lag,
            List<String> troubles) {

        public boolean passed() {
            return troubles.isEmpty() && judgements.stream().allMatch(Judgement::passed);
        }
    }

    /**
     * The figures of one round.
     *
     * @param beyondFork the acknowledged records at or above the reported ends
     * @param failoverMs the duration of the command
     */
    public record RoundFigures(int round, boolean drained, long acknowledged, int beyondFork, long failoverMs) {}

    private final Options options;
    private final Consumer<String> tell;

    /** @param tell receives progress messages */
    public StandbyPlan(Options options, Consumer<String> tell) {
        this.options = options;
        this.tell = tell;
    }

    /**
     * Executes the run.
     *
     * @throws CommandFailedException when the clusters do not start
     */
    public Outcome run() throws IOException, InterruptedException {
        Clusters clusters = options.clusters();
        LagNotUnderstated lag = new LagNotUnderstated();
        Path file = ScenarioPlan.journal(options.directory());
        String network;
        List<String> troubles = new ArrayList<>();
        List<RoundFigures> figures = new ArrayList<>();
        Commentary commentary = new Commentary(tell, troubles, System.nanoTime());
        try (Journal journal = new Journal(file);
                ClusterPair pair = ClusterPair.start(
                        cluster("east", clusters.firstNodes()),
                        cluster("west", clusters.secondNodes()),
                        clusters.delay(),
                        tell);
                RoundSite east = new RoundSite("east", pair.first(), options.directory(), commentary);
                RoundSite west = new RoundSite("west", pair.second(), options.directory(), commentary)) {
            tell.accept("east has " + clusters.firstNodes() + " and west " + clusters.secondNodes() + " nodes: "
                    + pair.description());
            Recorder recorder = new Recorder(System::nanoTime, journal);
            recorder.started(
                    "standby",
                    options.seed(),
                    clusters.firstNodes() + clusters.secondNodes(),
                    System.currentTimeMillis());
            FactRecorder facts = new FactRecorder(recorder);
            Rounds rounds = new Rounds(pair, east, west, commentary, options.seed(), facts);
            try {
                rounds.prepare();
                for (RoundPlan plan : RoundPlan.of(options.seed(), options.rounds())) {
                    Round round = rounds.run(
                            plan, clusters.delay().plus(LAG_TOLERANCE).toMillis());
                    facts.note(round);
                    lag.check(facts.facts());
                    List<Write> committed = facts.facts().committed(round);
                    facts.note(new Fact.Checkpoint());
                    RoundFigures done = new RoundFigures(
                            round.number(),
                            round.drained(),
                            committed.size(),
                            (int) committed.stream().filter(round::isBeyondFork).count(),
                            rounds.lastFailover().toMillis());
                    figures.add(done);
                    commentary.say("    " + done.acknowledged() + " records were acknowledged, " + done.beyondFork()
                            + " beyond the reported ends");
                }
            } catch (IllegalStateException | CommandFailedException | KafkaException e) {
                commentary.note(List.of("round " + (figures.size() + 1) + " did not end: " + Causes.message(e)));
            } finally {
                rounds.stop();
            }
            if (troubles.isEmpty()) {
                Inspections.compareReplicas(pair.first(), recorder);
                Inspections.compareReplicas(pair.second(), recorder);
            }
            List.of(east, west).forEach(site -> recorder.note(site.machines().unexplainedEnds()));
            Inspections.finish(List.of(pair.first(), pair.second()), troubles, recorder);
            network = pair.description();
        }
        return new Outcome(network, figures, Promises.examine(Journal.of(file)).tried(), lag.figures(), troubles);
    }

    private ChaosCluster.Options cluster(String name, int nodes) {
        Map<String, String> settings = new TreeMap<>(NODE_SETTINGS);
        settings.putAll(options.clusters().settings());
        return new ChaosCluster.Options(
                options.home(),
                options.directory().resolve(name),
                nodes,
                0,
                options.clusters().namespaces(),
                0,
                settings,
                Optional.empty(),
                _ -> Map.of("BARNABAS_JAVA_OPTS", JAVA_OPTIONS),
                Optional.empty());
    }
}
