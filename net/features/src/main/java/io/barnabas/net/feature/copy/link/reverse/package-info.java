/**
 * Makes the old cluster follow the new primary after a failover. It runs on the old cluster, on the leader of its
 * metadata quorum. {@link ReverseRequests} answers the command, and {@link Reverser} does the work for each link that
 * is reversing.
 */
@NullMarked
package io.barnabas.net.feature.copy.link.reverse;

import org.jspecify.annotations.NullMarked;
