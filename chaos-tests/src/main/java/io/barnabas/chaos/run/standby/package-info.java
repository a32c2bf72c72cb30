/**
 * A run with two clusters that take turns as source and standby. {@link io.barnabas.chaos.run.standby.StandbyPlan} is the
 * entry point. Its steps are the rounds.
 */
@NullMarked
package io.barnabas.chaos.run.standby;

import org.jspecify.annotations.NullMarked;
