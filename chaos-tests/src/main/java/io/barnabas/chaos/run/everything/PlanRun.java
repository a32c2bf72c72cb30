package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.cluster.ClusterPair;
import io.barnabas.chaos.cluster.NodeClock;
import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.everything.Action;
import io.barnabas.chaos.rules.everything.FinalState;
import io.barnabas.chaos.rules.everything.GeneralChecks;
import io.barnabas.chaos.rules.everything.Observations;
import io.barnabas.chaos.rules.everything.RandomPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Runs one plan on new clusters, and judges it. */
public final class PlanRun {

    private static final int DISK_MB = 512;
    private static final int STANDBY_DISK_MB = 1024;

    private final RandomPlan plan;
    private final Path home;
    private final Map<String, String> settings;

    private PlanRun(RandomPlan plan, Path home, Map<String, String> more) {
        this.plan = plan;
        this.home = home;
        this.settings = new TreeMap<>(Map.of(
                "balance.mode", plan.balanceMode(),
                "balance.heal.after.ms", "15000",
                "balance.interval.ms", "2000",
                "log.cleaner.backoff.ms", "1000",
                "log.retention.check.interval.ms", "1000",
                "link.lag.max.ms", Long.toString(Standby.MAX_LAG.toMillis()),
                "schema.registry.listener", "0.0.0.0:" + Registry.PORT,
                "group.initial.rebalance.delay.ms", "0"));
        settings.putAll(more);
    }

    /**
     * Runs a plan.
     *
     * @param home the distribution whose nodes and commands are tested
     * @param directory a new directory for the logs of nodes and commands
     * @throws IllegalStateException when the host cannot run the plan, or the cluster does not work before the first step
     */
    public static List<Judgement> run(
            RandomPlan plan, Path home, Path directory, Map<String, String> settings, Consumer<String> tell)
            throws IOException, InterruptedException {
        if (plan.has(Action.WRONG_CLOCK) && NodeClock.library().isEmpty()) {
            throw new IllegalStateException("the plan needs libfaketime; install the package faketime");
        }
        PlanRun run = new PlanRun(plan, home, settings);
        ChaosCluster.Options first =
                run.options(directory, RandomPlan.FIRST_NODES, RandomPlan.MAX_NODES - RandomPlan.FIRST_NODES, DISK_MB);
        if (!plan.has(RandomPlan.Feature.STANDBY)) {
            try (ChaosCluster cluster = ChaosCluster.start(first, _ -> {})) {
                return run.judge(Clusters.of(cluster, directory, tell));
            }
        }
        ChaosCluster.Options second = run.options(directory.resolve(Standby.NAME), 1, 0, STANDBY_DISK_MB);
        try (ClusterPair pair = ClusterPair.start(first, second, Duration.ZERO, _ -> {})) {
            return run.judge(Clusters.of(pair, directory, tell));
        }
    }

    private ChaosCluster.Options options(Path directory, int nodes, int spares, int diskMb) {
        return new ChaosCluster.Options(
                home, directory, nodes, spares, true, diskMb, settings, Optional.empty(), node -> {
                    // The nodes live too briefly to gain from the optimizing compiler.
                    Map<String, String> environment =
                            new TreeMap<>(Map.of("BARNABAS_JAVA_OPTS", "-XX:TieredStopAtLevel=1"));
                    if (node > 0 && nodes > 1 && plan.has(Action.WRONG_CLOCK)) {
                        environment.putAll(new NodeClock(directory, node).environment());
                    }
                    return environment;
                });
    }

    private List<Judgement> judge(Clusters clusters) throws IOException, InterruptedException {
        Ledger ledger = clusters.ledger();
        Optional<FinalState> state = Optional.empty();
        try (Clients clients = new Clients(plan, clusters)) {
            Topics topics = new Topics(plan, clusters, clients);
            topics.prepare();
            new Operator(plan, clusters, clients, topics).run();
            if (clusters.heal()) {
                if (clusters.hasFailedOver()) {
                    clients.restartAll();
                    ledger.endFailover();
                }
                topics.resolveDeletions();
                state = Optional.of(new FinalReader(plan, clusters, topics).read(clients));
            }
            clients.stop(Clients.Role.values());
            topics.noteExpiry();
        }
        return GeneralChecks.of(new Observations(
                List.copyOf(ledger.writes),
                ledger.answers(),
                List.copyOf(ledger.excuses),
                clusters.countCopies(),
                state,
                List.copyOf(ledger.unresolved),
                clusters.processes()));
    }
}
