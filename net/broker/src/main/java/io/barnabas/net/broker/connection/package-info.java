/**
 * The Kafka protocol on Netty. A request passes {@code FrameReader -> RequestDecoder -> ApiTable -> ApiHandler ->
 * ResponseOrderer -> ResponseEncoder}. It stays on the client's event loop unless it takes long; {@link RequestSequencer} then keeps
 * the order of requests.
 */
@NullMarked
package io.barnabas.net.broker.connection;

import org.jspecify.annotations.NullMarked;
