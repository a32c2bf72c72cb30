/** The client side of the Kafka protocol: requests that nodes and commands send to a node. */
@NullMarked
package io.barnabas.net.common.kafkaclient;

import org.jspecify.annotations.NullMarked;
