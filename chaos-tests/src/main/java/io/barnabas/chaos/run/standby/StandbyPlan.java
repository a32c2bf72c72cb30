package io.barnabas.chaos.run.standby;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.checkpoint.LagFigures;
import io.barnabas.chaos.run.ChaosRun;
import io.barnabas.chaos.run.RunPlan;
import io.barnabas.chaos.run.load.facts.GroupReader;
import io.barnabas.cli.shared.CommandFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The plan of a standby run: two clusters, the clients of {@link RoundClients}, and the rounds of a seed. */
public final class StandbyPlan implements RunPlan<StandbyExecution> {
    static final String EAST = "east";
    static final String WEST = "west";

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
        ChaosRun.Result<StandbyExecution> result = ChaosRun.run(this, tell);
        return result.execution().outcome(result.report());
    }

    @Override
    public Setup setup() {
        Clusters clusters = options.clusters();
        return new Setup(
                "standby",
                options.seed(),
                clusters.firstNodes() + clusters.secondNodes(),
                options.directory(),
                cluster(EAST, clusters.firstNodes()),
                Optional.of(cluster(WEST, clusters.secondNodes())),
                clusters.delay());
    }

    @Override
    public StandbyExecution prepare(Stage stage) {
        Clusters clusters = options.clusters();
        tell.accept(EAST + " has " + clusters.firstNodes() + " and " + WEST + " " + clusters.secondNodes() + " nodes: "
                + stage.pair().orElseThrow().description());
        return new StandbyExecution(options, stage);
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
