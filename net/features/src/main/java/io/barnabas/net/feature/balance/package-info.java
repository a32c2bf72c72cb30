/**
 * The balancer. On the leader of the metadata quorum, {@link Balancer} collects the loads of the
 * nodes, has the {@code rules} make a plan, and begins its moves; the partitions' leaders carry them out.
 */
@NullMarked
package io.barnabas.net.feature.balance;

import org.jspecify.annotations.NullMarked;
