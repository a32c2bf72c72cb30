/** Latency histograms and counters that the data path records. The node exports them. */
@NullMarked
package io.barnabas.log.metrics;

import org.jspecify.annotations.NullMarked;
