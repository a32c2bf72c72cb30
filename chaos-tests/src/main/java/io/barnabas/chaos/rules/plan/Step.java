package io.barnabas.chaos.rules.plan;

import java.time.Duration;

/** An action of a plan, at a time since the plan's start. */
public sealed interface Step {

    Duration at();

    /** Returns the fault's number within the plan, from 1. */
    long fault();

    /**
     * The start of a fault.
     *
     * @param scenario the scenario of the fault
     * @param until the time from which the fault is skipped, usually the end of that scenario's turn
     * @param expectsService whether the cluster should be available without the impaired nodes, and have recovered from
     *     all other faults
     */
    record Begin(Duration at, long fault, String scenario, Fault what, Duration until, boolean expectsService)
            implements Step {}

    /**
     * The end of a fault.
     *
     * @param expectsService whether the cluster should be available without the impaired nodes
     */
    record Heal(Duration at, long fault, boolean expectsService) implements Step {}
}
