package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Inspection;
import io.barnabas.chaos.rules.check.NewClientsServed;
import io.barnabas.chaos.rules.check.Place;
import io.barnabas.chaos.rules.everything.Action;
import io.barnabas.chaos.rules.everything.PlanStep;
import io.barnabas.chaos.rules.everything.PlanText;
import io.barnabas.chaos.rules.everything.StepFaults;
import io.barnabas.chaos.run.Machines;
import io.barnabas.chaos.run.Terminal;
import io.barnabas.chaos.run.load.ProbeRounds;
import io.barnabas.tasks.Waits;
import java.time.Duration;
import org.apache.kafka.clients.admin.Admin;

/** Injects a lasting fault of a disk. If it is the cluster's only problem, new clients must be served meanwhile. */
record LastingFault(Clusters clusters, PlanStep step) {

    /** The time within which the cluster must work around a disk. */
    private static final Duration FAILOVER = Duration.ofSeconds(15);

    /** The time that the cluster gets to recover from earlier steps. */
    private static final Duration RECOVERY = Duration.ofSeconds(30);

    private static final Duration PAUSE = Duration.ofSeconds(2);

    void inject() throws InterruptedException {
        Findings findings =
                new Findings("with one failing disk, new producers, groups and transactions are served after "
                        + FAILOVER.toSeconds() + " s");
        PlanSite site = clusters.first();
        if (step.nodes().size() == 1 && becomesHealthy()) {
            try (Admin admin = site.cluster().admin();
                    ProbeRounds probes = new ProbeRounds(
                            admin, site.application().endpoint(), site.cluster().addresses())) {
                probe(probes, findings);
            }
            if (step.action() != Action.SLOW_DISK && isReportedHealthy()) {
                clusters.ledger().note(Inspection.success("status, after " + PlanText.line(step), false));
            }
        } else {
            clusters.commentary().say("  the cluster has further problems, so new clients are not probed");
            failDisks();
            Thread.sleep(FAILOVER);
        }
        clusters.ledger().note(findings.judgement().fact());
    }

    private void probe(ProbeRounds probes, Findings findings) throws InterruptedException {
        ProbeRounds.Round before = probes.run(NewClientsServed.LIMIT);
        before.failures().forEach(failure -> findings.broken("before the fault, " + failure, Place.of("cluster")));
        failDisks();
        // Only a write reveals the fault, and the plan's clients may not write to this disk.
        probes.run(Duration.ZERO);
        Thread.sleep(FAILOVER);
        ProbeRounds.Round during = probes.run(NewClientsServed.LIMIT);
        findings.checked(during.probes());
        during.failures()
                .forEach(failure ->
                        findings.broken("after '" + PlanText.line(step) + "', " + failure, Place.of("cluster")));
        clusters.commentary()
                .say("  new clients have waited for up to "
                        + before.longestWait().toMillis() + " ms before the fault, and "
                        + during.longestWait().toMillis() + " ms with it");
    }

    private void failDisks() {
        PlanSite site = clusters.first();
        StepFaults.of(step, step.nodes(), 0)
                .forEach(fault -> site.machines().repairLater(site.nemesis().inject(fault)));
    }

    private boolean becomesHealthy() throws InterruptedException {
        PlanSite site = clusters.first();
        Machines machines = site.machines();
        // After these events, a healthy cluster may have fewer voters, or refuse writes.
        if (clusters.hasFailedOver()
                || site.recoveries().hasRecovered()
                || !site.disks().withoutMetadata().isEmpty()
                || !machines.members().equals(machines.installed())
                || !site.terminal().unfinished("node decommission").isEmpty()) {
            return false;
        }
        machines.awaitServing(machines.members());
        // A further fault does not end while the operator waits.
        return Waits.INTERRUPTIBLE.poll(
                RECOVERY,
                PAUSE,
                () -> hasNoFault(machines) && allServe(site) && isReportedHealthy(),
                isHealthy -> isHealthy || !hasNoFault(machines));
    }

    private static boolean hasNoFault(Machines machines) {
        return machines.areWell() && machines.areUnhindered();
    }

    private static boolean allServe(PlanSite site) {
        return site.machines().members().stream()
                .allMatch(node -> site.cluster().node(node).serves());
    }

    private boolean isReportedHealthy() throws InterruptedException {
        return clusters.first().terminal().run("status", Terminal.Wait.USUAL).exit() == 0;
    }
}
