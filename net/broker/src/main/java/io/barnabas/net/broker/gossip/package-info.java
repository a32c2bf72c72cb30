/** Small sets that every node has a copy of, and that change without the metadata quorum: events and the sessions of the console. */
@NullMarked
package io.barnabas.net.broker.gossip;

import org.jspecify.annotations.NullMarked;
