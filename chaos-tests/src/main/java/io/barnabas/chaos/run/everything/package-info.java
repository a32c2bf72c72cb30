/**
 * The execution of the scenario {@code everything}. {@link io.barnabas.chaos.run.everything.EverythingPlan} is the entry
 * point.
 */
@NullMarked
package io.barnabas.chaos.run.everything;

import org.jspecify.annotations.NullMarked;
