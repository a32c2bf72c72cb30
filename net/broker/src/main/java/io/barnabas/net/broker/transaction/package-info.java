/**
 * Transactions across nodes. A partition's leader and a group's coordinator send requests to the transaction coordinator
 * ({@link CoordinatorClient}); the transaction coordinator sends transaction markers to the
 * partitions' leaders ({@link MarkerWriter}). {@link PeerRpcServer}
 * is the other end of both.
 */
@NullMarked
package io.barnabas.net.broker.transaction;

import org.jspecify.annotations.NullMarked;
