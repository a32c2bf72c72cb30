/**
 * Topologies and tasks of Kafka Streams (KIP-1071). {@code TaskLayout} derives tasks and internal topics from a
 * {@code Topology}, and {@code StickyTaskAssignor} gives the tasks to members. The groups are in the parent package.
 */
@NullMarked
package io.barnabas.metadata.rules.group.streams;

import org.jspecify.annotations.NullMarked;
