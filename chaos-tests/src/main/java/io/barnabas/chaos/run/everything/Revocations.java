package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.checkpoint.AccessEnds;
import io.barnabas.chaos.rules.everything.Action;
import io.barnabas.chaos.rules.everything.PlanStep;
import io.barnabas.chaos.rules.everything.PlanText;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.run.Machines;
import io.barnabas.chaos.run.Terminal;
import io.barnabas.chaos.run.load.NodeConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.requests.DescribeAclsResponse;

/** Locks out the {@link RevokedReader}s, and notes from when on they must receive nothing. */
record Revocations(RandomPlan plan, Clusters clusters) {

    /** The wait for something that a fault may prevent. */
    private static final Duration BRIEF = Duration.ofSeconds(10);

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** The time that a reader gets to receive a record that it must not receive. */
    private static final Duration DELIVERY = Duration.ofSeconds(3);

    /** Waits until the readers receive records. The checker reports those that do not. */
    void prepare() throws InterruptedException {
        for (PlanStep step : plan.stepsWith(Action.REVOKE)) {
            awaitReader(step, TIMEOUT);
        }
    }

    void revoke(PlanStep step) throws InterruptedException {
        awaitReader(step, BRIEF);
        // After a loss of metadata, nodes that are stopped now may return with another history.
        if (runCommands(step, Terminal.Wait.USUAL)
                && ledger().facts().all(Fact.MetadataAtRisk.class).isEmpty()) {
            Machines machines = clusters.primary().machines();
            // A node that was cut off, frozen or unable to write has to catch up first.
            if (machines.wereNeverHindered() || ledger().await(BRIEF, () -> allNodesList(step))) {
                watch(step, BRIEF);
            }
        }
    }

    /** In the healthy cluster, repeats the revocations that have failed or were lost, as the manual asks. */
    void finish() throws InterruptedException {
        for (PlanStep step : plan.stepsWith(Action.REVOKE)) {
            if (!allNodesList(step)) {
                runCommands(step, Terminal.Wait.LONG);
            }
            if (ledger().await(TIMEOUT, () -> allNodesList(step))) {
                watch(step, TIMEOUT);
            } else {
                ledger().unresolved.add("the ACLs do not show the result of '" + PlanText.line(step) + "'");
            }
        }
    }

    /** Returns whether the change of the ACL was confirmed. The removal of the user must not undo it, even if it fails. */
    private boolean runCommands(PlanStep step, Terminal.Wait wait) throws InterruptedException {
        Terminal terminal = clusters.primary().terminal();
        String user = Users.reader(step.topic());
        String change = removesAcl(step) ? "acl remove --yes " : "acl add --deny ";
        boolean isConfirmed = terminal.run(change + user + " read topic:" + step.topic(), wait)
                        .exit()
                == 0;
        if (isConfirmed && step.value().equals("remove-user")) {
            terminal.run("user remove --yes " + user, wait);
        }
        return isConfirmed;
    }

    private static boolean removesAcl(PlanStep step) {
        return step.value().equals("remove-acl");
    }

    private void awaitReader(PlanStep step, Duration timeout) throws InterruptedException {
        long sinceMs = ledger().nowMs();
        ledger().await(
                        timeout,
                        () -> AccessEnds.silentRoutes(ledger().facts(), step.topic(), sinceMs, Long.MAX_VALUE)
                                .isEmpty());
    }

    /** Notes the revocation, and waits for a record that the reader must not receive. */
    private void watch(PlanStep step, Duration timeout) throws InterruptedException {
        Fact.Revocation revocation = new Fact.Revocation(step.topic(), ledger().nowMs());
        ledger().note(revocation);
        if (ledger().await(timeout, () -> AccessEnds.forbiddenRecords(ledger().facts(), revocation) > 0)) {
            Thread.sleep(DELIVERY);
        }
    }

    private boolean allNodesList(PlanStep step) {
        PlanSite site = clusters.primary();
        return site.machines().members().stream()
                .filter(node -> site.cluster().node(node).isRunning())
                .allMatch(node -> lists(site, node, step));
    }

    /** Whether the ACLs of a node show the revocation. */
    private static boolean lists(PlanSite site, int node, PlanStep step) {
        try (NodeConnection connection =
                new NodeConnection(site.cluster().endpoint().at(site.cluster().address(node)))) {
            DescribeAclsResponse response =
                    connection.ask(new DescribeAclsRequest.Builder(AclBindingFilter.ANY), DescribeAclsResponse.class);
            List<AclPermissionType> own = DescribeAclsResponse.aclBindings(response.acls()).stream()
                    .filter(acl -> acl.entry().principal().equals("User:" + Users.reader(step.topic())))
                    .map(acl -> acl.entry().permissionType())
                    .toList();
            return response.error().isSuccess()
                    && (removesAcl(step) ? own.isEmpty() : own.contains(AclPermissionType.DENY));
        } catch (IOException e) {
            return false;
        }
    }

    private PlanLedger ledger() {
        return clusters.ledger();
    }
}
