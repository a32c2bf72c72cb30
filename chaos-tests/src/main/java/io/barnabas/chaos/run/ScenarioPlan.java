package io.barnabas.chaos.run;

import io.barnabas.chaos.bucket.S3Server;
import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.cluster.NodeClock;
import io.barnabas.chaos.rules.Promises;
import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.check.Report;
import io.barnabas.chaos.rules.plan.Fault;
import io.barnabas.chaos.rules.plan.Plan;
import io.barnabas.chaos.rules.plan.Powers;
import io.barnabas.chaos.rules.plan.Scenario;
import io.barnabas.chaos.rules.plan.Scenarios;
import io.barnabas.chaos.rules.plan.Schedule;
import io.barnabas.chaos.run.load.BacklogLoad;
import io.barnabas.chaos.run.load.DelayedLoad;
import io.barnabas.chaos.run.load.HealthPoller;
import io.barnabas.chaos.run.load.Inspections;
import io.barnabas.chaos.run.load.Journal;
import io.barnabas.chaos.run.load.LoadContext;
import io.barnabas.chaos.run.load.ProbeLoad;
import io.barnabas.chaos.run.load.Recorder;
import io.barnabas.chaos.run.load.Workload;
import io.barnabas.chaos.run.load.Workloads;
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
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;

/**
 * A whole run. It starts a cluster and the workloads, executes a plan of faults, heals them, reads all records back,
 * and checks the journal. For one thread.
 */
public final class ScenarioPlan {

    private static final int FEW_NODES = 3;
    private static final int CROWDED_EASE = 4;

    /** On a small machine, the optimizing compilers of the nodes would delay the clients in the first minutes. */
    private static final Map<String, String> QUICK_COMPILER = Map.of("BARNABAS_JAVA_OPTS", "-XX:TieredStopAtLevel=1");

    private static final Duration READING = Duration.ofSeconds(120);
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
    private final List<String> troubles = new ArrayList<>();

    /** The results of the checks that single scenarios make on the running cluster. */
    private final List<Judgement> judgements = new ArrayList<>();

    private boolean recovered = true;

    /** @param tell receives progress messages */
    public ScenarioPlan(Options options, Consumer<String> tell) {
        this.options = options;
        this.tell = tell;
    }

    /** Returns the journal file in a run's directory. */
    public static Path journal(Path directory) {
        return directory.resolve("journal.jsonl");
    }

    /**
     * Executes the run.
     *
     * @throws IllegalArgumentException when no scenario is possible on this host
     * @throws IllegalStateException when the cluster does not start
     */
    public Outcome run() {
        Path file = journal(options.directory());
        Plan plan;
        try (Journal journal = new Journal(file);
                S3Bucket bucket = needs(Fault.Needs.BUCKET)
                        ? S3Bucket.start(options.directory().resolve("bucket"), options.nodes() + 1, options.seed())
                        : null;
                ChaosCluster cluster = ChaosCluster.start(clusterOptions(), tell)) {
            plan = Schedule.of(
                    options.scenarios(), options.preferred(), powers(cluster), options.duration(), options.seed());
            tell.accept(options.nodes() + " nodes serve: " + cluster.description());
            plan.leftOut().forEach(scenario -> tell.accept("skipped: " + scenario));
            LiveFigures figures = new LiveFigures(Promises.UNAVAILABLE_NS);
            Recorder recorder = new Recorder(System::nanoTime, journal, figures);
            recorder.started(options.name(), options.seed(), options.nodes(), System.currentTimeMillis());
            runOn(cluster, Optional.ofNullable(bucket), plan, recorder, figures);
            judgements.forEach(judgement -> recorder.note(judgement.fact()));
            Inspections.finish(
                    List.of(cluster),
                    recovered ? List.of() : List.of("the cluster did not recover: " + String.join("; ", troubles)),
                    recorder);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the run was interrupted", e);
        }
        return new Outcome(plan, Promises.examine(Journal.of(file)), file, troubles, recovered);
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

    private void runOn(
            ChaosCluster cluster, Optional<S3Bucket> bucket, Plan plan, Recorder recorder, LiveFigures figures)
            throws InterruptedException {
        boolean balances = plan.has(Fault.OfBalancer.class);
        // With few replicas, a topic can be created while nodes are down. It must still survive the plan.
        int fewestReplicas = plan.has(Fault.DestroysReplicas.class) ? 2 : 1;
        int churnReplicas = balances ? BalanceTrial.REPLICAS : fewestReplicas;
        LoadContext context = new LoadContext(
                recorder, cluster.bootstrap(), cluster::addresses, options.seed(), ease(), churnReplicas);
        List<Workload> workloads = workloads(plan, context);
        workloads.add(new HealthPoller(context));
        BacklogLoad backlog = new BacklogLoad(context);
        bucket.ifPresent(_ -> workloads.add(backlog));
        try (Admin admin = cluster.admin()) {
            Victims victims = new Victims(admin, cluster::members);
            Optional<ProbeLoad> probes =
                    checksAvailability() ? Optional.of(new ProbeLoad(context, admin)) : Optional.empty();
            probes.ifPresent(workloads::add);
            for (Workload workload : workloads) {
                workload.prepare(admin);
            }
            Commentary commentary = new Commentary(tell, troubles, System.nanoTime());
            Optional<BucketTrial> trial =
                    bucket.map(present -> new BucketTrial(cluster, present, admin, backlog, victims, commentary));
            Optional<BalanceTrial> balance = balances
                    ? Optional.of(new BalanceTrial(cluster, admin, victims, recorder, commentary))
                    : Optional.empty();
            balance.ifPresent(BalanceTrial::noteTopics);
            Moves moves = new Moves(cluster, victims, recorder);
            Machines machines = new Machines(cluster, System::currentTimeMillis, commentary);
            ActiveFaults active = new ActiveFaults(
                    cluster, recorder, victims, new Nemesis(machines, commentary, Optional.of(moves), trial, balance));
            workloads.forEach(Workload::start);
            Campaign campaign = new Campaign(plan, active, victims, recorder, figures, commentary, probes);
            recovered = campaign.run();
            judgements.add(campaign.judgement(
                    options.preferred().stream().map(Scenario::name).toList()));

            moves.lostJournals().ifPresent(judgements::add);
            if (cluster.hasEarlierRelease()) {
                UpgradeFinish finish = new UpgradeFinish(cluster, victims, active, commentary);
                LongSupplier acknowledged = () ->
                        workloads.stream().mapToLong(Workload::acknowledged).sum();
                afterwards(() -> finish.run(acknowledged, Long.hashCode(options.seed())), commentary);
            }
            if (trial.isPresent()) {
                afterwards(trial.get()::stopDamage, commentary);
            }
            commentary.say("stopping the clients");
            afterwards(workloads, workload -> workload::stop, commentary);
            balance.map(BalanceTrial::finish).ifPresent(judgements::addAll);
            if (trial.isPresent()) {
                afterwards(trial.get()::awaitUploads, commentary);
            }
            commentary.say("reading all records back");
            afterwards(workloads, workload -> () -> workload.readBack(READING), commentary);
            if (recovered) {
                Inspections.compareReplicas(cluster, recorder);
            }
            if (trial.isPresent()) {
                ClusterLoss loss = new ClusterLoss(cluster, bucket.orElseThrow(), commentary);
                // A cluster that has not recovered has already failed the run, and this step would only wait for
                // minutes.
                if (recovered) {
                    afterwards(() -> loss.run(admin, trial.get().topics()), commentary);
                }
                judgements.addAll(trial.get().judgements());
                judgements.addAll(loss.judgements());
            }
        } finally {
            workloads.forEach(Workload::close);
        }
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

    /** A step at the end of a run. */
    @FunctionalInterface
    private interface LastAct {
        void run() throws InterruptedException;
    }

    /** Runs a step for all workloads concurrently, since they mostly wait. */
    private void afterwards(List<Workload> workloads, Function<Workload, LastAct> act, Commentary commentary)
            throws InterruptedException {
        List<Callable<Boolean>> tasks = workloads.stream()
                .<Callable<Boolean>>map(workload -> () -> {
                    act.apply(workload).run();
                    return true;
                })
                .toList();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<Boolean> done : threads.invokeAll(tasks)) {
                if (done.state() == Future.State.FAILED) {
                    afterwards(() -> rethrow(done.exceptionNow()), commentary);
                }
            }
        }
    }

    private static void rethrow(Throwable failure) {
        throw failure instanceof RuntimeException unchecked ? unchecked : new CompletionException(failure);
    }

    /**
     * Runs a step. Its failure after all faults are healed counts as a failed recovery, and the journal is still
     * checked.
     */
    private void afterwards(LastAct act, Commentary commentary) throws InterruptedException {
        try {
            act.run();
        } catch (IllegalStateException e) {
            recovered = false;
            commentary.note(List.of(e.getMessage()));
        }
    }
}
