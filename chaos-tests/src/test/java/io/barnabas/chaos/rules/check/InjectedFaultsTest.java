package io.barnabas.chaos.rules.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.rules.plan.Fault;
import io.barnabas.chaos.rules.plan.Plan;
import io.barnabas.chaos.rules.plan.Powers;
import io.barnabas.chaos.rules.plan.Scenario;
import io.barnabas.chaos.rules.plan.Scenarios;
import io.barnabas.chaos.rules.plan.Schedule;
import io.barnabas.chaos.rules.plan.Step;
import io.barnabas.chaos.rules.plan.Victim;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InjectedFaultsTest {

    private static final Duration LENGTH = Duration.ofSeconds(42);
    private static final Step.Begin FIRST = begin(1, "reassign", 2, 22);
    private static final Step.Begin SECOND = begin(2, "kill-each", 22, 42);

    private final InjectedFaults faults =
            new InjectedFaults(new Plan(List.of(FIRST, SECOND), LENGTH, List.of("reassign", "kill-each"), List.of()));

    private static Step.Begin begin(long number, String scenario, int atSeconds, int untilSeconds) {
        Fault fault = new Fault.Kill(new Victim.Node(1));
        return new Step.Begin(
                Duration.ofSeconds(atSeconds), number, scenario, fault, Duration.ofSeconds(untilSeconds), true);
    }

    @Test
    void aRunWithoutAnInjectedFaultIsUndecidedAndSaysWhy() {
        faults.missed(FIRST, "the command timed out");

        assertThat(faults.judgement(List.of()).passed()).isFalse();
        assertThat(faults.judgement(List.of()).broken()).isZero();
        assertThat(faults.judgement(List.of()).undecided())
                .singleElement()
                .asString()
                .contains(
                        "reassign (the command timed out)", "kill-each (the run ended before its turn)", "--duration");
    }

    @Test
    void eachScenarioNeedsOneFault() {
        faults.missed(FIRST, "the command timed out");
        faults.injected(SECOND);

        assertThat(faults.judgement(List.of()).undecided())
                .singleElement()
                .asString()
                .contains("reassign (the command timed out)")
                .doesNotContain("kill-each");

        faults.injected(FIRST);
        assertThat(faults.judgement(List.of()).passed()).isTrue();
    }

    @Test
    void noFaultIsTooLateUntilItsScenarioHasHadOne() {
        assertThat(faults.isTooLate(FIRST, LENGTH)).isFalse();
        faults.missed(FIRST, "the command timed out");
        assertThat(faults.isTooLate(SECOND, LENGTH)).isFalse();

        faults.injected(FIRST);
        assertThat(faults.isTooLate(SECOND, LENGTH)).isFalse();
        faults.injected(SECOND);

        assertThat(faults.isTooLate(SECOND, LENGTH)).isTrue();
        assertThat(faults.isTooLate(SECOND, LENGTH.minusMillis(1))).isFalse();
    }

    @Test
    void aPlanWithoutFaultsDoesNotPass() {
        InjectedFaults none = new InjectedFaults(new Plan(List.of(), LENGTH, List.of("freeze"), List.of()));

        assertThat(none.judgement(List.of()).passed()).isFalse();
    }

    @Test
    void aScenarioThatIsLeftOutFailsTheRunOnlyIfItWasNamed() {
        List<Scenario> requested = Stream.of("freeze", "bridge")
                .map(name -> Scenarios.named(name).orElseThrow())
                .toList();
        Plan plan = Schedule.of(requested, new Powers(3, Set.of()), LENGTH, 1);
        InjectedFaults some = new InjectedFaults(plan);
        some.injected((Step.Begin) plan.steps().getFirst());

        assertThat(some.judgement(List.of("freeze")).passed()).isTrue();
        assertThat(some.judgement(List.of("freeze", "bridge")).undecided())
                .singleElement()
                .asString()
                .contains("bridge (needs network namespaces");
    }
}
