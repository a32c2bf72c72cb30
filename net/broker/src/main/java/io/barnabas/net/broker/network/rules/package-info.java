/** Decides which routes between nodes work, and what follows from that for a node and for leaders. */
@NullMarked
package io.barnabas.net.broker.network.rules;

import org.jspecify.annotations.NullMarked;
