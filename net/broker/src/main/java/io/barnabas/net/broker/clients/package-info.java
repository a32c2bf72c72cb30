/** Counts what each client does on this node, for {@code barnabas client list} and the metrics by user. */
@NullMarked
package io.barnabas.net.broker.clients;

import org.jspecify.annotations.NullMarked;
