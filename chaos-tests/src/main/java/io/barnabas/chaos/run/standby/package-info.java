/**
 * A run with two clusters that take turns as source and standby. {@link io.barnabas.chaos.run.standby.StandbyPlan}
 * executes the rounds and records their facts.
 */
@NullMarked
package io.barnabas.chaos.run.standby;

import org.jspecify.annotations.NullMarked;
