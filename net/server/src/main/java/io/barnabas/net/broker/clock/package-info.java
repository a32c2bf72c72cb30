/** The time of day on which the nodes agree; see docs/contribute/decisions/cluster-time.md. */
@NullMarked
package io.barnabas.net.broker.clock;

import org.jspecify.annotations.NullMarked;
