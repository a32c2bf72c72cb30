package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.rules.check.Judgement;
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

/** Runs one plan on a new cluster, and judges it. */
public final class PlanRun {

    private static final int DISK_MB = 512;

    /** The time for which clients work before the first step, and after the cluster has become healthy. */
    private static final Duration CALM = Duration.ofSeconds(4);

    private PlanRun() {}

    /**
     * Runs a plan.
     *
     * @param home the distribution whose nodes and commands are tested
     * @param directory a new directory for the logs of nodes and commands
     * @throws IllegalStateException when the host cannot run the plan
     */
    public static List<Judgement> run(
            RandomPlan plan, Path home, Path directory, Map<String, String> settings, Consumer<String> tell)
            throws IOException, InterruptedException {
        try (ChaosCluster cluster = ChaosCluster.start(options(plan, home, directory, settings), _ -> {})) {
            if (!cluster.hasLinks() || !cluster.hasBlockDisks()) {
                throw new IllegalStateException("the scenario needs root, network namespaces and loop devices, but has "
                        + cluster.description());
            }
            return GeneralChecks.of(observe(plan, Site.of(cluster, directory, tell)));
        }
    }

    private static ChaosCluster.Options options(RandomPlan plan, Path home, Path directory, Map<String, String> more) {
        Map<String, String> settings = new TreeMap<>(Map.of(
                "balance.mode", plan.balanceMode(),
                "balance.heal.after.ms", "15000",
                "balance.interval.ms", "2000",
                "log.cleaner.backoff.ms", "1000",
                "group.initial.rebalance.delay.ms", "0"));
        settings.putAll(more);
        // The nodes live too briefly to gain from the optimizing compiler.
        return new ChaosCluster.Options(
                home,
                directory,
                RandomPlan.FIRST_NODES,
                RandomPlan.MAX_NODES - RandomPlan.FIRST_NODES,
                true,
                DISK_MB,
                settings,
                Optional.empty(),
                _ -> Map.of("BARNABAS_JAVA_OPTS", "-XX:TieredStopAtLevel=1"));
    }

    private static Observations observe(RandomPlan plan, Site site) throws InterruptedException {
        Healing healing;
        boolean isHealthy;
        try (Clients clients = new Clients(plan, site)) {
            clients.start();
            Thread.sleep(CALM);
            healing = new Healing(site, new Operator(plan, site).run());
            isHealthy = healing.run();
            Thread.sleep(CALM);
            clients.stop();
        }
        Optional<FinalState> state = isHealthy ? Optional.of(new FinalReader(plan, site).read()) : Optional.empty();
        Ledger ledger = site.ledger();
        return new Observations(
                List.copyOf(ledger.writes),
                List.copyOf(ledger.endOffsets),
                List.copyOf(ledger.excuses),
                site.disks().count(),
                state,
                healing.lastStatus(),
                site.machines().observed());
    }
}
