/** The time of day on which the nodes agree; see docs/contribute/decisions/replication.md#nodes-use-the-clusters-time. */
@NullMarked
package io.barnabas.net.broker.clock;

import org.jspecify.annotations.NullMarked;
