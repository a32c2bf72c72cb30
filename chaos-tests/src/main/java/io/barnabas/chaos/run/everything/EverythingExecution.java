package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.rules.everything.Action;
import io.barnabas.chaos.rules.everything.PlanStep;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.rules.history.Excuse;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.run.Execution;
import io.barnabas.chaos.run.load.facts.Clients;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** A random plan on its running clusters. */
public final class EverythingExecution implements Execution<PlanStep> {
    private final RandomPlan plan;
    private final Clusters clusters;
    private final PlanLedger ledger;
    private final OtherClusters others;
    private final Optional<BusyLoad> load;
    private final PlanClients clients;
    private final FailingJobs jobs;
    private final Topics topics;
    private final CaReplacement ca;
    private final Revocations revocations;
    private final Operator operator;
    private boolean isHealthy;

    EverythingExecution(RandomPlan plan, Clusters clusters, OtherClusters others) throws IOException {
        this.plan = plan;
        this.clusters = clusters;
        this.ledger = clusters.ledger();
        this.others = others;
        this.load = plan.has(RandomPlan.Feature.BUSY) ? Optional.of(new BusyLoad(plan, clusters)) : Optional.empty();
        this.clients = new PlanClients(plan, clusters, load);
        this.jobs = new FailingJobs(clusters);
        this.topics = new Topics(plan, clusters, clients);
        this.ca = new CaReplacement(clusters.first(), ledger);
        this.revocations = new Revocations(plan, clusters);
        this.operator = new Operator(plan, clusters, clients, topics, others, jobs, ca);
    }

    @Override
    public void startClients() throws IOException, InterruptedException {
        if (plan.has(Action.REPLACE_CA)) {
            ca.prepare();
        }
        topics.prepare();
        revocations.prepare();
    }

    @Override
    public List<PlanStep> steps() {
        return plan.steps();
    }

    @Override
    public boolean execute(PlanStep step) throws InterruptedException {
        operator.execute(step);
        return true;
    }

    @Override
    public void heal() throws InterruptedException {
        operator.finish();
        isHealthy = load.isPresent() ? load.get().checkHealing(topics) : clusters.heal(topics);
        if (isHealthy) {
            if (clusters.hasFailedOver()) {
                clients.restartAll();
            }
            ledger.endExcuses(Excuse.Kind.FAILOVER, Excuse.Kind.CHOSEN_RECOVERY, Excuse.Kind.ADVISED_RECOVERY);
            topics.resolveDeletions();
            clients.setPaused(false);
            ca.finish();
            revocations.finish();
        }
    }

    @Override
    public void readBack() throws InterruptedException {
        if (isHealthy) {
            new FinalReader(plan, clusters, topics).read(clients);
            jobs.check();
            topics.team().check();
            new FloodedSpace(plan, clusters).check();
        }
        clients.stop(Clients.Role.values());
        topics.noteExpiry();
    }

    @Override
    public void close() throws IOException {
        try (others) {
            clients.close();
        }
    }

    @Override
    public void noteFindings() {
        ledger.excuses.stream()
                .filter(excuse -> excuse.kind() != Excuse.Kind.EXPIRED)
                .forEach(excuse ->
                        clusters.commentary().say("the checks allow for " + excuse.kind() + " in " + excuse.topic()));
        ledger.excuses.forEach(ledger::note);
        ledger.note(clusters.countCopies(plan));
        ledger.note(new Fact.Checkpoint());
        clusters.all().forEach(site -> ledger.note(site.machines().unexplainedEnds()));
    }

    @Override
    public List<ChaosCluster> otherClusters() {
        return others.all();
    }

    @Override
    public Collection<String> unresolved() {
        return ledger.unresolved;
    }
}
