/** The plans of the scenario {@code everything}, which {@link io.barnabas.chaos.rules.everything.RandomPlans} draws. */
@NullMarked
package io.barnabas.chaos.rules.everything;

import org.jspecify.annotations.NullMarked;
