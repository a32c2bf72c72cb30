/**
 * Measures the network between the nodes. {@link NetworkMonitor} probes both ports of every other node,
 * and the probes carry each node's results, so that all nodes know all routes. {@link RelayedRpc} sends
 * requests around a route that has failed.
 */
@NullMarked
package io.barnabas.net.broker.network;

import org.jspecify.annotations.NullMarked;
