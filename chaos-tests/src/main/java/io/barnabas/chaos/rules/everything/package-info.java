/**
 * The rules of the scenario {@code everything}: {@link io.barnabas.chaos.rules.everything.RandomPlans} draws a plan, and
 * {@link io.barnabas.chaos.rules.everything.GeneralChecks} judges what was observed, without knowing the plan.
 */
@NullMarked
package io.barnabas.chaos.rules.everything;

import org.jspecify.annotations.NullMarked;
