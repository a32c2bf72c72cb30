/** The rules that derive one time of day from clocks that may be wrong. */
@NullMarked
package io.barnabas.net.broker.clock.rules;

import org.jspecify.annotations.NullMarked;
