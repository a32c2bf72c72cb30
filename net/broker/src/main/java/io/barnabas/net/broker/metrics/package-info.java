/** The metrics of a node, by the names that dashboards for Kafka use. */
@NullMarked
package io.barnabas.net.broker.metrics;

import org.jspecify.annotations.NullMarked;
