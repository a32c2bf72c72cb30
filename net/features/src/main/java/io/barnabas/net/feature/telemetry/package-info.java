/** Metrics that clients report (KIP-714), which show people why a client is slow. */
@NullMarked
package io.barnabas.net.feature.telemetry;

import org.jspecify.annotations.NullMarked;
