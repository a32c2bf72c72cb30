package io.barnabas.chaos.run;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.plan.Fault;
import io.barnabas.chaos.rules.plan.Plan;
import io.barnabas.chaos.rules.plan.Scenario;
import io.barnabas.chaos.rules.plan.Step;
import io.barnabas.chaos.run.load.BacklogLoad;
import io.barnabas.chaos.run.load.Inspections;
import io.barnabas.chaos.run.load.ProbeLoad;
import io.barnabas.chaos.run.load.Recorder;
import io.barnabas.chaos.run.load.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.admin.Admin;

/** Scenarios on their running cluster. */
public final class ScenarioExecution implements Execution<Step> {
    private static final Duration READING = Duration.ofSeconds(120);

    /**
     * The workloads, whose topics exist.
     *
     * @param backlog among them if there is a bucket
     * @param probes among them if present
     */
    record Load(List<Workload> all, BacklogLoad backlog, Optional<ProbeLoad> probes) {}

    private final ScenarioPlan.Options options;
    private final Plan plan;
    private final RunPlan.Stage stage;
    private final ChaosCluster cluster;
    private final Commentary commentary;
    private final Admin admin;
    private final List<Workload> workloads;
    private final Optional<S3Bucket> bucket;
    private final Victims victims;
    private final Optional<BucketTrial> trial;
    private final Optional<BalanceTrial> balance;
    private final Moves moves;
    private final ActiveFaults active;
    private final Campaign campaign;

    /** The results of the checks that single scenarios make on the running cluster. */
    private final List<Judgement> judgements = new ArrayList<>();

    private boolean recovered = true;

    /** @param admin is closed with this execution */
    ScenarioExecution(
            ScenarioPlan.Options options,
            Plan plan,
            RunPlan.Stage stage,
            Admin admin,
            Load load,
            Optional<S3Bucket> bucket,
            LiveFigures figures) {
        this.options = options;
        this.plan = plan;
        this.stage = stage;
        this.cluster = stage.first();
        this.commentary = stage.commentary();
        this.admin = admin;
        this.workloads = load.all();
        this.bucket = bucket;
        this.victims = new Victims(admin, cluster::members);
        this.trial =
                bucket.map(present -> new BucketTrial(cluster, present, admin, load.backlog(), victims, commentary));
        Recorder recorder = stage.recorder();
        this.balance = plan.has(Fault.OfBalancer.class)
                ? Optional.of(new BalanceTrial(cluster, admin, victims, recorder, commentary))
                : Optional.empty();
        balance.ifPresent(BalanceTrial::noteTopics);
        this.moves = new Moves(cluster, victims, recorder);
        Machines machines = new Machines(cluster, System::currentTimeMillis, commentary);
        this.active = new ActiveFaults(
                cluster, recorder, victims, new Nemesis(machines, commentary, Optional.of(moves), trial, balance));
        this.campaign = new Campaign(plan, active, victims, recorder, figures, commentary, load.probes());
    }

    @Override
    public void startClients() {
        workloads.forEach(Workload::start);
        campaign.start();
    }

    @Override
    public List<Step> steps() {
        return plan.steps();
    }

    @Override
    public boolean execute(Step step) {
        return campaign.execute(step);
    }

    @Override
    public void heal() throws InterruptedException {
        recovered = campaign.finish();
        judgements.add(campaign.judgement(
                options.preferred().stream().map(Scenario::name).toList()));
        moves.lostJournals().ifPresent(judgements::add);
        if (cluster.hasEarlierRelease()) {
            UpgradeFinish finish = new UpgradeFinish(cluster, victims, active, commentary);
            LongSupplier acknowledged =
                    () -> workloads.stream().mapToLong(Workload::acknowledged).sum();
            afterwards(() -> finish.run(acknowledged, Long.hashCode(options.seed())));
        }
        if (trial.isPresent()) {
            afterwards(trial.get()::stopDamage);
        }
    }

    @Override
    public void readBack() throws InterruptedException {
        commentary.say("stopping the clients");
        forAllWorkloads(workload -> workload::stop);
        balance.map(BalanceTrial::finish).ifPresent(judgements::addAll);
        if (trial.isPresent()) {
            afterwards(trial.get()::awaitUploads);
        }
        commentary.say("reading all records back");
        forAllWorkloads(workload -> () -> workload.readBack(READING));
        if (recovered) {
            Inspections.compareReplicas(cluster, stage.recorder());
        }
        if (trial.isPresent()) {
            ClusterLoss loss = new ClusterLoss(cluster, bucket.orElseThrow(), commentary);
            // A cluster that has not recovered has already failed the run, and this step would only wait for minutes.
            if (recovered) {
                afterwards(() -> loss.run(admin, trial.get().topics()));
            }
            judgements.addAll(trial.get().judgements());
            judgements.addAll(loss.judgements());
        }
    }

    @Override
    public void close() {
        try {
            admin.close();
        } finally {
            workloads.forEach(Workload::close);
        }
    }

    @Override
    public void noteFindings() {
        judgements.forEach(judgement -> stage.recorder().note(judgement.fact()));
    }

    @Override
    public List<String> unresolved() {
        return recovered ? List.of() : List.of("the cluster did not recover: " + String.join("; ", troubles()));
    }

    Plan plan() {
        return plan;
    }

    List<String> troubles() {
        return stage.troubles();
    }

    boolean hasRecovered() {
        return recovered;
    }

    /** A step at the end of a run. */
    @FunctionalInterface
    private interface LastAct {
        void run() throws InterruptedException;
    }

    /** Runs a step for all workloads concurrently, since they mostly wait. */
    private void forAllWorkloads(Function<Workload, LastAct> act) throws InterruptedException {
        List<Callable<Boolean>> tasks = workloads.stream()
                .<Callable<Boolean>>map(workload -> () -> {
                    act.apply(workload).run();
                    return true;
                })
                .toList();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<Boolean> done : threads.invokeAll(tasks)) {
                if (done.state() == Future.State.FAILED) {
                    afterwards(() -> rethrow(done.exceptionNow()));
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
    private void afterwards(LastAct act) throws InterruptedException {
        try {
            act.run();
        } catch (IllegalStateException e) {
            recovered = false;
            commentary.note(List.of(e.getMessage()));
        }
    }
}
