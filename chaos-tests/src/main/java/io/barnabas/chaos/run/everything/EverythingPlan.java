package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.cluster.NodeClock;
import io.barnabas.chaos.cluster.TrustStore;
import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.everything.Action;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.run.ChaosRun;
import io.barnabas.chaos.run.RunPlan;
import io.barnabas.chaos.run.load.facts.Registry;
import io.barnabas.chaos.run.load.facts.RevokedReader;
import io.barnabas.cli.conditions.HostCommandException;
import io.barnabas.cli.conditions.SlowStorage;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;

/** A plan of the scenario {@code everything}, with the clusters that its features need. */
public final class EverythingPlan implements RunPlan<EverythingExecution> {

    private static final int DISK_MB = 512;
    private static final int SINGLE_DISK_MB = 1024;
    private static final int BUSY_LANES = 4;
    private static final Duration GROWTH = Duration.ofSeconds(90);
    private static final Duration GROWTH_POLL = Duration.ofMillis(500);

    /**
     * The nodes live too briefly, and share too few processors, to gain from the optimizing compiler or a parallel collector.
     * With the default metaspace, loading classes causes full collections, which take seconds on a busy machine.
     */
    private static final Map<String, String> QUICK_START =
            Map.of("BARNABAS_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=256m");

    private final RandomPlan plan;
    private final Path home;
    private final Path directory;
    private final Optional<Path> earlier;
    private final Map<String, String> settings;
    private final Optional<TrustStore> trustStore;

    private EverythingPlan(
            RandomPlan plan, Path home, Optional<Path> earlier, Path directory, Map<String, String> more) {
        this.earlier = earlier.filter(_ -> plan.has(RandomPlan.Feature.UPGRADE));
        this.plan = plan;
        this.home = home;
        this.directory = directory;
        this.trustStore = Optional.of(new TrustStore(directory.resolve("trusted.pem")))
                .filter(_ -> plan.has(RandomPlan.Feature.SECURE));
        this.settings = new TreeMap<>(Map.of(
                "balance.mode", plan.balanceMode(),
                "balance.heal.after.ms", "15000",
                "balance.interval.ms", "2000",
                "log.cleaner.backoff.ms", "1000",
                "log.retention.check.interval.ms", "1000",
                "link.lag.max.ms", Long.toString(Standby.MAX_LAG.toMillis()),
                "schema.registry.listener", "0.0.0.0:" + Registry.PORT,
                "group.initial.rebalance.delay.ms", "0"));
        if (plan.has(Action.REVOKE)) {
            settings.put("http.listener", "0.0.0.0:" + RevokedReader.HTTP_PORT);
        }
        settings.putAll(plan.aging().nodeSettings());
        settings.putAll(more);
    }

    /**
     * Runs a plan.
     *
     * @param home the distribution whose nodes and commands are tested
     * @param earlier the distribution from which a plan may upgrade
     * @param directory a new directory for the journal, and the logs of nodes and commands
     * @throws IllegalStateException when the host cannot run the plan, or the cluster does not work before the first step
     */
    public static List<Judgement> run(
            RandomPlan plan,
            Path home,
            Optional<Path> earlier,
            Path directory,
            Map<String, String> settings,
            Consumer<String> tell)
            throws IOException, InterruptedException {
        if (plan.has(Action.WRONG_CLOCK) && NodeClock.library().isEmpty()) {
            throw new IllegalStateException("the plan needs libfaketime; install the package faketime");
        }
        if (plan.has(RandomPlan.Feature.UPGRADE) && earlier.isEmpty()) {
            throw new IllegalStateException("the plan has the feature 'upgrade', so it needs --upgrade-from");
        }
        try {
            return ChaosRun.run(new EverythingPlan(plan, home, earlier, directory, settings), tell)
                    .report()
                    .tried();
        } catch (HostCommandException e) {
            throw new IllegalStateException(Causes.message(e), e);
        }
    }

    @Override
    public Setup setup() {
        Optional<ChaosCluster.Options> second = plan.has(RandomPlan.Feature.STANDBY)
                ? Optional.of(singleNode(directory.resolve(Standby.NAME)))
                : Optional.empty();
        return new Setup(
                "everything", plan.seed(), RandomPlan.FIRST_NODES, directory, firstCluster(), second, Duration.ZERO);
    }

    @Override
    public EverythingExecution prepare(Stage stage) throws IOException, InterruptedException {
        stage.first().links().impose(plan.conditions());
        grow(stage.first());
        Clusters clusters = Clusters.of(stage, directory);
        return new EverythingExecution(plan, clusters, new OtherClusters(plan, clusters, this::singleNode));
    }

    private ChaosCluster.Options singleNode(Path ownDirectory) {
        return new ChaosCluster.Options(
                home,
                ownDirectory,
                1,
                0,
                true,
                SINGLE_DISK_MB,
                settings,
                Optional.empty(),
                _ -> QUICK_START,
                trustStore);
    }

    private ChaosCluster.Options firstCluster() {
        int nodes = plan.has(RandomPlan.Feature.GROWN) ? 1 : RandomPlan.FIRST_NODES;
        Map<String, String> all = new TreeMap<>(settings);
        if (plan.has(RandomPlan.Feature.GROWN) && earlier.isPresent()) {
            all.putIfAbsent("default.replication.factor", Integer.toString(RandomPlan.FIRST_NODES));
        }
        if (plan.has(RandomPlan.Feature.BUSY)) {
            all.putIfAbsent("num.lanes", Integer.toString(BUSY_LANES));
        }
        SlowStorage storage =
                SlowStorage.build(plan.conditions(), directory, Optional.of(directory.resolve(Bucket.NAME)));
        return new ChaosCluster.Options(
                home,
                directory,
                nodes,
                RandomPlan.MAX_NODES - nodes,
                true,
                DISK_MB,
                all,
                earlier,
                node -> {
                    Map<String, String> environment = new TreeMap<>(QUICK_START);
                    if (node > 0 && plan.has(Action.WRONG_CLOCK)) {
                        environment.putAll(new NodeClock(directory, node).environment());
                    }
                    return node > 0 ? storage.addTo(environment) : environment;
                },
                trustStore);
    }

    /** Adds nodes to a cluster that has begun with one, and waits until they are voters. */
    private void grow(ChaosCluster cluster) throws InterruptedException {
        if (!plan.has(RandomPlan.Feature.GROWN)) {
            return;
        }
        while (cluster.members().size() < RandomPlan.FIRST_NODES) {
            cluster.add();
        }
        cluster.startMembers(_ -> {});
        try (Admin admin = cluster.admin()) {
            if (!Waits.INTERRUPTIBLE.until(GROWTH, GROWTH_POLL, () -> voters(admin) >= RandomPlan.FIRST_NODES)) {
                throw new IllegalStateException("the nodes that have joined do not become voters");
            }
        }
    }

    private static int voters(Admin admin) throws InterruptedException {
        try {
            return admin.describeMetadataQuorum().quorumInfo().get().voters().size();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the cluster does not grow: " + Causes.message(e), e);
        }
    }
}
