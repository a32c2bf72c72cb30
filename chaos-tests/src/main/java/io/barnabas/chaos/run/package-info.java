/**
 * The execution of chaos runs. {@link io.barnabas.chaos.run.ChaosRun} runs any {@link io.barnabas.chaos.run.RunPlan}, and
 * {@link io.barnabas.chaos.run.Nemesis} injects its faults. The plan of scenarios,
 * {@link io.barnabas.chaos.run.ScenarioPlan}, is here too.
 */
@NullMarked
package io.barnabas.chaos.run;

import org.jspecify.annotations.NullMarked;
