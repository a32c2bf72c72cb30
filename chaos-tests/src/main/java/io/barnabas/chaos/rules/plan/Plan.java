package io.barnabas.chaos.rules.plan;

import java.time.Duration;
import java.util.List;

/**
 * All faults of a run, with their times.
 *
 * @param steps ordered by time; each fault that begins is healed by a later step
 * @param length the duration of the run, including a quiet period at the end
 * @param scenarios the names of the scenarios that have a turn
 * @param leftOut the names of the requested scenarios that have none, each with the reason
 */
public record Plan(List<Step> steps, Duration length, List<String> scenarios, List<String> leftOut) {

    public Plan {
        steps = List.copyOf(steps);
        scenarios = List.copyOf(scenarios);
        leftOut = List.copyOf(leftOut);
    }

    /** Returns whether the plan has a fault of this type. */
    public boolean has(Class<? extends Fault> type) {
        return steps.stream().anyMatch(step -> step instanceof Step.Begin begin && type.isInstance(begin.what()));
    }
}
