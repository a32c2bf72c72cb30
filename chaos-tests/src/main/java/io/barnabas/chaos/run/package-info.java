/**
 * The execution of a chaos run. {@link io.barnabas.chaos.run.ScenarioPlan} is the entry point:
 * {@link io.barnabas.chaos.run.ActiveFaults} injects the faults of a plan while clients put the cluster under load, and
 * {@link io.barnabas.chaos.run.load.Recorder} records every event.
 */
@NullMarked
package io.barnabas.chaos.run;

import org.jspecify.annotations.NullMarked;
