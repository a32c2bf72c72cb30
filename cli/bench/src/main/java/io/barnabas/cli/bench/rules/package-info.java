/** The values of measurements: latencies, rates, samples, ratios, and the plan of a comparison. They read no clock. */
@NullMarked
package io.barnabas.cli.bench.rules;

import org.jspecify.annotations.NullMarked;
