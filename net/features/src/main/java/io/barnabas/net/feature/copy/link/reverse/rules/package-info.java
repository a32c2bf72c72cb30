/**
 * Decides what a reverse does on the old cluster. {@link ReversePlan} selects the topics, and
 * {@link ReverseMachine} takes the steps.
 */
@NullMarked
package io.barnabas.net.feature.copy.link.reverse.rules;

import org.jspecify.annotations.NullMarked;
