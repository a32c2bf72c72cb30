/**
 * Reads running clusters with Kafka's own clients, for commands and links that copy from one to another.
 * {@link ClusterReader} describes a cluster, and {@link io.barnabas.net.common.compare.rules.Comparison} finds
 * the differences between two descriptions.
 */
@NullMarked
package io.barnabas.net.common.compare;

import org.jspecify.annotations.NullMarked;
