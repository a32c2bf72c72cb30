/** Handlers of the APIs for groups: they translate between Kafka's messages and the node's group coordinator. */
@NullMarked
package io.barnabas.net.broker.api.group;

import org.jspecify.annotations.NullMarked;
