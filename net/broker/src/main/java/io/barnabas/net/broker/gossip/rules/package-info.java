/** The merging and the bounds of such a set. */
@NullMarked
package io.barnabas.net.broker.gossip.rules;

import org.jspecify.annotations.NullMarked;
