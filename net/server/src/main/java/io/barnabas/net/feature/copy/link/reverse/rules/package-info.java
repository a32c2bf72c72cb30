/**
 * Decides what a reverse does on the old cluster. {@link io.barnabas.net.feature.copy.link.reverse.rules.ReversePlan} selects the topics, and
 * {@link io.barnabas.net.feature.copy.link.reverse.rules.ReverseMachine} takes the steps.
 */
@NullMarked
package io.barnabas.net.feature.copy.link.reverse.rules;

import org.jspecify.annotations.NullMarked;
