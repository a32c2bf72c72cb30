/**
 * Quotas: how much each client may use of a node, and how long a client over its quota is throttled (KIP-13, 124, 219, 546,
 * 599, 612).
 */
@NullMarked
package io.barnabas.net.broker.security.quota;

import org.jspecify.annotations.NullMarked;
