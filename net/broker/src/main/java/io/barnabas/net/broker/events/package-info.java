/** The history of a cluster, to which every part of a node can add. The feature "events" stores, shares and serves it. */
@NullMarked
package io.barnabas.net.broker.events;

import org.jspecify.annotations.NullMarked;
