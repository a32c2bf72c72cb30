package io.barnabas.chaos.run;

import io.barnabas.chaos.bucket.S3Server;
import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.cluster.NodeClock;
import io.barnabas.chaos.rules.Promises;
import io.barnabas.chaos.rules.check.Report;
import io.barnabas.chaos.rules.history.Event;
import io.barnabas.chaos.rules.plan.Fault;
import io.barnabas.chaos.rules.plan.Plan;
import io.barnabas.chaos.rules.plan.Powers;
import io.barnabas.chaos.rules.plan.Scenario;
import io.barnabas.chaos.rules.plan.Scenarios;
import io.barnabas.chaos.rules.plan.Schedule;
import io.barnabas.chaos.run.load.BacklogLoad;
import io.barnabas.chaos.run.load.DelayedLoad;
import io.barnabas.chaos.run.load.HealthPoller;
import io.barnabas.chaos.run.load.LoadContext;
import io.barnabas.chaos.run.load.ProbeLoad;
import io.barnabas.chaos.run.load.Workload;
import io.barnabas.chaos.run.load.Workloads;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;

/** The plan of some scenarios: one cluster, the workloads, and the faults that {@link Schedule} draws from a seed. For one use. */
public final class ScenarioPlan implements RunPlan<ScenarioExecution> {
    private static final int FEW_NODES = 3;
    private static final int CROWDED_EASE = 4;

    /** On a small machine, the optimizing compilers of the nodes would delay the clients in the first minutes. */
    private static final Map<String, String> QUICK_COMPILER = Map.of("BARNABAS_JAVA_OPTS", "-XX:TieredStopAtLevel=1");

    private static final int DISK_MB = 512;
    /** Twice the amount that the workloads write in a minute. */
    private static final int DISK_MB_PER_MINUTE = 40;

    /**
     * The options of a run.
     *
     * @param home the unpacked distribution
     * @param directory the directory for the journal and the nodes, which is created
     * @param name the name of the scenario or scenarios, for the journal
     * @param scenarios one or more
     * @param preferred those of them that the user has named, which get a turn first and fail the run without one
     * @param duration the duration of the plan, including the pauses between faults
     * @param settings node settings in addition to those that the workloads need
     * @param namespaces whether to try to give each node its own network namespace
     * @param earlier an unpacked distribution of an earlier release, with which the nodes start
     */
    public record Options(
            Path home,
            Path directory,
            String name,
            List<Scenario> scenarios,
            List<Scenario> preferred,
            Duration duration,
            long seed,
            int nodes,
            Map<String, String> settings,
            boolean namespaces,
            Optional<Path> earlier) {

        public Options {
            scenarios = List.copyOf(scenarios);
            preferred = List.copyOf(preferred);
            settings = Map.copyOf(settings);
        }
    }

    /**
     * The result of a run.
     *
     * @param plan the planned faults
     * @param report the checks of all promises
     * @param journal the journal file
     * @param troubles problems that an operator should know of, although they break no promise about records
     * @param recovered whether the cluster was available again after each fault and at the end
     */
    public record Outcome(Plan plan, Report report, Path journal, List<String> troubles, boolean recovered) {

        public Outcome {
            troubles = List.copyOf(troubles);
        }

        /** Returns whether every promise was kept, and the cluster recovered each time. */
        public boolean passed() {
            return report.passed() && recovered;
        }
    }

    private final Options options;
    private final Consumer<String> tell;
    private final LiveFigures figures = new LiveFigures(Promises.UNAVAILABLE_NS);
    private Optional<S3Bucket> bucket = Optional.empty();

    /** @param tell receives progress messages */
    public ScenarioPlan(Options options, Consumer<String> tell) {
        this.options = options;
        this.tell = tell;
    }

    /**
     * Executes the run.
     *
     * @throws IllegalArgumentException when no scenario is possible on this host
     * @throws IllegalStateException when the cluster does not start
     */
    public Outcome run() {
        Path file = ChaosRun.journal(options.directory());
        try {
            ChaosRun.Result<ScenarioExecution> result = ChaosRun.run(this, tell);
            ScenarioExecution ended = result.execution();
            return new Outcome(ended.plan(), result.report(), file, ended.troubles(), ended.hasRecovered());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the run was interrupted", e);
        }
    }

    @Override
    public Setup setup() {
        return new Setup(
                options.name(),
                options.seed(),
                options.nodes(),
                options.directory(),
                clusterOptions(),
                Optional.empty(),
                Duration.ZERO);
    }

    @Override
    public Closeable startServices() throws IOException {
        if (!needs(Fault.Needs.BUCKET)) {
            return () -> {};
        }
        S3Bucket started = S3Bucket.start(options.directory().resolve("bucket"), options.nodes() + 1, options.seed());
        bucket = Optional.of(started);
        return started::close;
    }

    @Override
    public void observe(Event event) {
        figures.accept(event);
    }

    @Override
    public ScenarioExecution prepare(Stage stage) throws InterruptedException {
        ChaosCluster cluster = stage.first();
        Plan plan = Schedule.of(
                options.scenarios(), options.preferred(), powers(cluster), options.duration(), options.seed());
        tell.accept(options.nodes() + " nodes serve: " + cluster.description());
        plan.leftOut().forEach(scenario -> tell.accept("skipped: " + scenario));
        LoadContext context = context(plan, stage);
        Admin admin = cluster.admin();
        try {
            ScenarioExecution.Load load = load(plan, context, admin);
            for (Workload workload : load.all()) {
                workload.prepare(admin);
            }
            return new ScenarioExecution(options, plan, stage, admin, load, bucket, figures);
        } catch (RuntimeException | InterruptedException e) {
            admin.close();
            throw e;
        }
    }

    private ChaosCluster.Options clusterOptions() {
        boolean hasBucket = needs(Fault.Needs.BUCKET);
        boolean hasDisks = options.namespaces()
                && (hasBucket || needs(Fault.Needs.DISKS) || needs(Fault.Needs.DEVICES) || needs(Fault.Needs.RELEASE));
        return new ChaosCluster.Options(
                options.home(),
                options.directory(),
                options.nodes(),
                needs(Fault.Needs.BALANCER) ? BalanceTrial.SPARES : needs(Fault.Needs.SPARE) ? 1 : 0,
                // The bucket is on the loopback address, which nodes in network namespaces would not reach.
                options.namespaces() && !hasBucket,
                hasDisks ? diskMb() : 0,
                nodeSettings(),
                options.earlier(),
                this::environment,
                Optional.empty());
    }

    private Map<String, String> environment(int node) {
        Map<String, String> environment = new TreeMap<>();
        if (needs(Fault.Needs.BUCKET)) {
            environment.putAll(S3Server.environment(node));
        }
        if (checksAvailability()) {
            environment.putAll(QUICK_COMPILER);
        }
        if (testsClocks() && node > 0) {
            environment.putAll(new NodeClock(options.directory(), node).environment());
        }
        return environment;
    }

    private boolean testsClocks() {
        return needs(Fault.Needs.CLOCKS) && NodeClock.library().isPresent();
    }

    private Map<String, String> nodeSettings() {
        Map<String, String> settings = new TreeMap<>(Workloads.NODE_SETTINGS);
        if (needs(Fault.Needs.BALANCER)) {
            settings.putAll(BalanceTrial.settings(options.nodes()));
        }
        if (checksAvailability()) {
            settings.putAll(ProbeLoad.NODE_SETTINGS);
        }
        if (testsClocks()) {
            settings.putAll(Workloads.expiringAfter(options.duration().plusHours(1)));
        }
        settings.putAll(options.settings());
        return settings;
    }

    private int diskMb() {
        return needs(Fault.Needs.BUCKET)
                ? BucketTrial.DISK_MB
                : DISK_MB
                        + DISK_MB_PER_MINUTE
                                * Math.toIntExact(options.duration().toMinutes());
    }

    private boolean needs(Fault.Needs needs) {
        return options.scenarios().stream().anyMatch(scenario -> scenario.needs() == needs);
    }

    private boolean checksAvailability() {
        return options.scenarios().stream().anyMatch(Scenario::checksAvailability);
    }

    /**
     * Returns the factor by which clients slow down on a small machine. Otherwise they would leave no CPU for a
     * starting node, and the run would measure the machine instead of the cluster's recovery.
     */
    private int ease() {
        boolean crowded = (options.nodes() > FEW_NODES
                        || needs(Fault.Needs.BUCKET)
                        || needs(Fault.Needs.RELEASE)
                        || needs(Fault.Needs.BALANCER)
                        || checksAvailability())
                && options.nodes() > Runtime.getRuntime().availableProcessors();
        return crowded ? CROWDED_EASE : 1;
    }

    private Powers powers(ChaosCluster cluster) {
        Set<Fault.Needs> met = EnumSet.noneOf(Fault.Needs.class);
        if (cluster.hasLinks()) {
            met.add(Fault.Needs.LINKS);
        }
        if (cluster.hasOwnDisks()) {
            met.add(Fault.Needs.DISKS);
        }
        if (cluster.hasBlockDisks()) {
            met.add(Fault.Needs.DEVICES);
        }
        if (cluster.hasSpare()) {
            met.add(Fault.Needs.SPARE);
        }
        if (cluster.hasEarlierRelease()) {
            met.add(Fault.Needs.RELEASE);
        }
        if (needs(Fault.Needs.BUCKET)) {
            met.add(Fault.Needs.BUCKET);
        }
        if (needs(Fault.Needs.BALANCER)) {
            met.add(Fault.Needs.BALANCER);
        }
        if (testsClocks()) {
            met.add(Fault.Needs.CLOCKS);
        }
        return new Powers(options.nodes(), met);
    }

    private LoadContext context(Plan plan, Stage stage) {
        // With few replicas, a topic can be created while nodes are down. It must still survive the plan.
        int fewestReplicas = plan.has(Fault.DestroysReplicas.class) ? 2 : 1;
        int churnReplicas = plan.has(Fault.OfBalancer.class) ? BalanceTrial.REPLICAS : fewestReplicas;
        ChaosCluster cluster = stage.first();
        return new LoadContext(
                stage.recorder(), cluster.bootstrap(), cluster::addresses, options.seed(), ease(), churnReplicas);
    }

    private ScenarioExecution.Load load(Plan plan, LoadContext context, Admin admin) {
        List<Workload> all = workloads(plan, context);
        all.add(new HealthPoller(context));
        BacklogLoad backlog = new BacklogLoad(context);
        bucket.ifPresent(_ -> all.add(backlog));
        Optional<ProbeLoad> probes =
                checksAvailability() ? Optional.of(new ProbeLoad(context, admin)) : Optional.empty();
        probes.ifPresent(all::add);
        return new ScenarioExecution.Load(all, backlog, probes);
    }

    private List<Workload> workloads(Plan plan, LoadContext context) {
        // The trials of the bucket and the balancer manage every topic.
        boolean canDelay = !needs(Fault.Needs.BUCKET) && !needs(Fault.Needs.BALANCER);
        if (canDelay && plan.scenarios().equals(List.of(Scenarios.DELAYED))) {
            return new ArrayList<>(List.of(DelayedLoad.heavy(context)));
        }
        if (options.scenarios().stream().allMatch(Scenario::checksAvailability)) {
            // With more clients on a small machine, their waits would measure the machine.
            return new ArrayList<>(Stream.of("produce", "transfers")
                    .map(name -> Workloads.named(name, context))
                    .toList());
        }
        if (canDelay && plan.scenarios().equals(List.of(Scenarios.CLOCKS))) {
            return new ArrayList<>(Workloads.dependingOnTime(context));
        }
        // The disks of a run with a bucket are too small for many partitions.
        boolean manyPartitions =
                !needs(Fault.Needs.BUCKET) && plan.scenarios().stream().anyMatch(Scenarios::testsStorage);
        List<Workload> workloads =
                new ArrayList<>(manyPartitions ? Workloads.all(context) : Workloads.withFewPartitions(context));
        workloads.removeIf(workload -> workload instanceof DelayedLoad && !canDelay);
        return workloads;
    }
}
