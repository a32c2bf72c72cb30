/**
 * Request handlers, one class per Kafka API. They translate between Kafka's messages and the interfaces of the node's other
 * modules.
 */
@NullMarked
package io.barnabas.net.broker.api;

import org.jspecify.annotations.NullMarked;
