/**
 * A run with two clusters that take turns as source and standby. {@link io.barnabas.chaos.run.standby.StandbyRun}
 * executes the rounds and collects their facts; the checkers are in {@code rules.standby}.
 */
@NullMarked
package io.barnabas.chaos.run.standby;

import org.jspecify.annotations.NullMarked;
