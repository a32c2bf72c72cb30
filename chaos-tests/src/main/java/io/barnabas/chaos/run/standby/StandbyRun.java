package io.barnabas.chaos.run.standby;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.cluster.ClusterPair;
import io.barnabas.chaos.cluster.NodeLogs;
import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.standby.LagFigures;
import io.barnabas.chaos.rules.standby.Round;
import io.barnabas.chaos.rules.standby.RoundPlan;
import io.barnabas.chaos.rules.standby.StandbyPromises;
import io.barnabas.chaos.run.Commentary;
import io.barnabas.chaos.run.load.ReplicaComparison;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.Causes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;

/** A whole run: it starts two clusters, executes the rounds of a seed, and checks each one as it ends. */
public final class StandbyRun {

    /** Added to the line's delay: a fetch reports the source's end as it was when the response left. */
    private static final Duration LAG_TOLERANCE = Duration.ofMillis(200);

    /** Most nodes live for two rounds, in which the optimizing compiler would only take CPU time from the others. */
    private static final String JAVA_OPTIONS = "-Xmx256m -XX:TieredStopAtLevel=1";

    private static final Map<String, String> NODE_SETTINGS = Map.of(
            "log.cleaner.backoff.ms", "500",
            "group.initial.rebalance.delay.ms", "0",
            "group.min.session.timeout.ms", Clients.SESSION_TIMEOUT_MS);

    /**
     * The options of a run.
     *
     * @param home the unpacked distribution
     * @param directory the directory for the clusters and the log of the commands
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
    public StandbyRun(Options options, Consumer<String> tell) {
        this.options = options;
        this.tell = tell;
    }

    /**
     * Executes the run.
     *
     * @throws CommandFailedException when the clusters do not start
     */
    public Outcome run() throws InterruptedException {
        Clusters clusters = options.clusters();
        StandbyPromises promises =
                new StandbyPromises(clusters.delay().plus(LAG_TOLERANCE).toMillis());
        List<String> troubles = new ArrayList<>();
        List<RoundFigures> figures = new ArrayList<>();
        try (ClusterPair pair = ClusterPair.start(
                        cluster("east", clusters.firstNodes()),
                        cluster("west", clusters.secondNodes()),
                        clusters.delay(),
                        tell);
                Site east = new Site("east", pair.first());
                Site west = new Site("west", pair.second())) {
            tell.accept("east has " + clusters.firstNodes() + " and west " + clusters.secondNodes() + " nodes: "
                    + pair.description());
            Commentary commentary = new Commentary(tell, troubles, System.nanoTime());
            LinkCommands commands = new LinkCommands(options.directory().resolve("commands.log"));
            Rounds rounds = new Rounds(pair, east, west, commands, commentary, options.seed());
            try {
                rounds.prepare();
                for (RoundPlan plan : RoundPlan.of(options.seed(), options.rounds())) {
                    Round round = rounds.run(plan);
                    promises.check(round);
                    RoundFigures done = new RoundFigures(
                            round.number(),
                            round.drained(),
                            round.committed().size(),
                            round.beyondFork().size(),
                            rounds.lastFailover().toMillis());
                    figures.add(done);
                    long broken = promises.judgements().stream()
                            .mapToLong(Judgement::broken)
                            .sum();
                    commentary.say("    " + done.acknowledged() + " records were acknowledged, " + done.beyondFork()
                            + " beyond the reported ends; " + broken + " violations so far");
                }
            } catch (IllegalStateException | CommandFailedException | KafkaException e) {
                commentary.note(List.of("round " + (figures.size() + 1) + " did not end: " + Causes.message(e)));
            } finally {
                rounds.stop();
            }
            List<Judgement> judgements = new ArrayList<>(promises.judgements());
            if (troubles.isEmpty()) {
                judgements.add(ReplicaComparison.of(List.of(pair.first(), pair.second())));
            }
            judgements.add(NodeLogs.internalErrors(List.of(pair.first(), pair.second())));
            return new Outcome(pair.description(), figures, judgements, promises.lag(), troubles);
        }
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
                _ -> Map.of("BARNABAS_JAVA_OPTS", JAVA_OPTIONS));
    }
}
