/**
 * The plan of a run with a standby cluster, the facts of each {@link io.barnabas.chaos.rules.standby.Round}, and one
 * checker for each promise. {@link io.barnabas.chaos.rules.standby.StandbyPromises} lists the checkers.
 */
@NullMarked
package io.barnabas.chaos.rules.standby;

import org.jspecify.annotations.NullMarked;
