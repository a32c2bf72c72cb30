/**
 * The search for records by key or header. {@link io.barnabas.net.feature.find.FindRequests} takes a client's request on any node, asks
 * the leaders of the topic's partitions, and merges their answers. On a leader, {@link io.barnabas.net.feature.find.LeaderSearches} runs a
 * {@link io.barnabas.net.feature.find.PartitionSearch} for each partition.
 */
@NullMarked
package io.barnabas.net.feature.find;

import org.jspecify.annotations.NullMarked;
