package io.barnabas.chaos.rules.check;

import static io.barnabas.chaos.rules.check.JudgementAssert.assertJudgement;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.rules.history.Answer;
import io.barnabas.chaos.rules.history.Call;
import io.barnabas.chaos.rules.history.Call.Task;
import io.barnabas.chaos.rules.history.Result;
import io.barnabas.chaos.rules.plan.Fault;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The checkers of availability during network faults. */
class AvailabilityTest {

    private static final Answer DONE = new Answer.Done();

    private final Script script = new Script();

    /** Begins a fault, during which a new client does each task at once. */
    private void fault(String kind) {
        script.fault(1, kind);
        for (Task task : Task.values()) {
            probe(task, true, 100);
        }
    }

    private long begin(Task task, boolean isNew) {
        return script.begin(1, new Call.Probe(task, "probes", isNew));
    }

    private void probe(Task task, boolean isNew, long ms) {
        long operation = begin(task, isNew);
        script.passTime(ms).ok(operation, DONE);
    }

    private void leader(int node, int epoch) {
        Answer.Leaders.Leader leader = new Answer.Leaders.Leader(Script.P, node, epoch);
        script.call(2, new Call.Leaders(Script.P.topic()), new Answer.Leaders(List.of(leader)));
    }

    private JudgementAssert judged(Checker checker) {
        return assertJudgement(script.judge(checker));
    }

    @Test
    void theLongestWaitsAreReportedAndOnlyThoseOfNewClientsAreLimited() {
        fault(Fault.Partial.OF_LINK);
        probe(Task.GROUP, true, 59_900);
        probe(Task.RECORDS, false, 90_000);
        script.healed(1);
        probe(Task.GROUP, true, 90_000);

        judged(new NewClientsServed()).passed();
        assertThat(script.judge(new NewClientsServed()).figures())
                .containsExactly("bad-link of node-1: longest wait of a running client 90.0 s (write and read),"
                        + " of a new one 59.9 s (commit in a group)");
    }

    @Test
    void aNewClientThatWaitsTooLongBreaksThePromise() {
        fault(Fault.Partial.OF_LINK);
        probe(Task.UNREPLICATED, true, 60_100);

        judged(new NewClientsServed()).brokenOnce("a new client needed 60.1 s to write and read with one replica");
    }

    @Test
    void soDoesOneThatFails() {
        fault(Fault.Delay.KIND);
        script.end(begin(Task.TRANSACTION, true), new Result.Unknown("fenced"));

        judged(new NewClientsServed()).brokenOnce("failed", "fenced");
    }

    @Test
    void soDoesOneThatNeverEnds() {
        fault(Fault.Partial.OF_NODE);
        begin(Task.RECORDS, true);
        script.passTime(20_000).healed(1);

        judged(new NewClientsServed()).brokenOnce("failed after 20.0 s");
    }

    @Test
    void aSingleReplicaMayWaitWhileAllLinksOfANodeAreBad() {
        fault(Fault.Partial.OF_NODE);
        probe(Task.UNREPLICATED, true, 90_000);

        judged(new NewClientsServed()).passed();
    }

    @Test
    void aTaskThatNoNewClientTriedIsUndecided() {
        script.fault(1, Fault.Partial.OF_NODE);
        probe(Task.RECORDS, true, 100);
        probe(Task.GROUP, true, 100);

        judged(new NewClientsServed()).undecided("no new client tried to commit a transaction");
    }

    @Test
    void otherFaultsAreNotChecked() {
        fault("kill");
        probe(Task.RECORDS, true, 20_000);

        assertThat(script.judge(new NewClientsServed()).checked()).isZero();
    }

    @Test
    void theTimeToResumeCountsFromTheRepair() {
        fault(Fault.Partial.OF_NODE);
        long waiting = begin(Task.UNREPLICATED, false);
        script.passTime(20_000).healed(1).passTime(59_900).ok(waiting, DONE);

        judged(new ServiceResumes()).passed();
        assertThat(script.judge(new ServiceResumes()).figures())
                .singleElement()
                .asString()
                .endsWith("longest wait after the repair 59.9 s");
    }

    @Test
    void aClientThatStillWaitsLongAfterTheRepairBreaksThePromise() {
        fault(Fault.Partial.OF_NODE);
        long waiting = begin(Task.RECORDS, false);
        script.healed(1).passTime(60_100).ok(waiting, DONE);

        judged(new ServiceResumes()).brokenOnce("after the repair, a running client needed 60.1 s");
    }

    @Test
    void soDoesOneThatGivesUpAfterTheRepair() {
        fault(Fault.Partial.OF_NODE);
        long waiting = begin(Task.RECORDS, false);
        script.healed(1).passTime(30_000).end(waiting, new Result.Unknown("timeout"));

        judged(new ServiceResumes()).brokenOnce("after the repair, a running client failed after 30.0 s");
    }

    @Test
    void soDoesAnOutageThatTheRepairCauses() {
        fault(Fault.Partial.OF_LINK);
        script.healed(1).passTime(2_000);
        probe(Task.GROUP, true, 65_000);

        judged(new ServiceResumes()).brokenOnce("a new client needed 65.0 s");
    }

    @Test
    void leadershipMayMoveOnAndReturnAfterTheRepair() {
        leader(2, 1);
        leader(1, 2);
        fault(Fault.Partial.OF_LINK);
        leader(2, 3);
        leader(1, 2);
        leader(3, 4);
        leader(3, 5);
        script.healed(1);
        leader(1, 6);

        judged(new LeadersStay()).passed();
    }

    @Test
    void leadershipThatReturnsDuringTheFaultBreaksThePromise() {
        leader(1, 1);
        fault(Fault.Partial.OF_LINK);
        leader(2, 2);
        leader(1, 3);

        judged(new LeadersStay()).brokenOnce("orders-0", "node 1 in epoch 1, node 2 in epoch 2, node 1 in epoch 3");
    }

    @Test
    void soDoesAnyElectionDuringDelay() {
        leader(1, 1);
        fault(Fault.Delay.KIND);
        leader(1, 2);

        judged(new LeadersStay()).brokenOnce("delay", "node 1 in epoch 2");
    }
}
