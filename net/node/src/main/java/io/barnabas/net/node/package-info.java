/**
 * A node: reads its settings, opens its data directories, runs its Raft servers, makes its replicas match the metadata and
 * serves Kafka clients. {@link io.barnabas.net.node.Node} is the entry point. {@code NodeStartup} puts the parts together and
 * is the only place that sees all of them.
 */
@NullMarked
package io.barnabas.net.node;

import org.jspecify.annotations.NullMarked;
