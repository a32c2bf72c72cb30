/**
 * The search for records by key or header. {@link FindRequests} takes a client's request on any node, asks
 * the leaders of the topic's partitions, and merges their answers. On a leader, {@link LeaderSearches} runs a
 * {@link PartitionSearch} for each partition.
 */
@NullMarked
package io.barnabas.net.feature.find;

import org.jspecify.annotations.NullMarked;
