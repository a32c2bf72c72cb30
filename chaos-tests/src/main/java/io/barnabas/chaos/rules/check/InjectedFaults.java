package io.barnabas.chaos.rules.check;

import io.barnabas.chaos.rules.plan.Plan;
import io.barnabas.chaos.rules.plan.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Tracks which faults of a plan were injected, so that a scenario without any does not pass. For one thread. */
public final class InjectedFaults {

    private final Plan plan;

    /** The scenario of each injected fault. */
    private final List<String> injected = new ArrayList<>();

    /** By scenario, the reason why its first missed fault was not injected. */
    private final Map<String, String> reasons = new HashMap<>();

    /** Creates the tracker of a plan of which no fault has begun. */
    public InjectedFaults(Plan plan) {
        this.plan = plan;
    }

    /**
     * Returns whether a fault is skipped because its turn is over. Each scenario injects at least one, however slow the
     * machine is.
     *
     * @param elapsed the time since the start of the plan
     */
    public boolean isTooLate(Step.Begin begin, Duration elapsed) {
        return injected.contains(begin.scenario()) && elapsed.compareTo(begin.until()) >= 0;
    }

    /** Records that a fault was injected. */
    public void injected(Step.Begin begin) {
        injected.add(begin.scenario());
    }

    /** Records that a fault was not injected, and why. */
    public void missed(Step.Begin begin, String reason) {
        reasons.putIfAbsent(begin.scenario(), reason);
    }

    /** Returns the names of the scenarios that had a turn but no fault, each with the reason. */
    private List<String> scenariosWithoutFault() {
        return plan.scenarios().stream()
                .filter(scenario -> !injected.contains(scenario))
                .map(scenario -> scenario + " (" + reason(scenario) + ")")
                .toList();
    }

    private String reason(String scenario) {
        return reasons.getOrDefault(scenario, "the run ended before its turn");
    }

    /** Returns a judgement that is undecided if a scenario has had a turn but no fault, or was named but had no turn. */
    public Judgement judgement(List<String> named) {
        Findings findings = new Findings("each scenario injects a fault");
        findings.checked(injected.size());
        if (injected.isEmpty() || !scenariosWithoutFault().isEmpty()) {
            findings.undecided("no fault was injected in "
                    + String.join(", ", scenariosWithoutFault())
                    + "; check the nodes' logs, and repeat the run with a longer --duration or on a less busy machine");
        }
        plan.leftOut().stream()
                .filter(line -> named.stream().anyMatch(name -> line.startsWith(name + " ")))
                .forEach(line -> findings.undecided("no fault was injected in " + line
                        + "; leave it out of --scenario, or give it the time or the host that it needs"));
        return findings.judgement();
    }
}
