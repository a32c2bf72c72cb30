/**
 * The health check of a cluster. {@link HealthCheck} asks every live node what its replicas do, and the
 * package {@code rules} turns the answers into the verdict that commands, the console and the metrics show.
 */
@NullMarked
package io.barnabas.net.broker.health;

import org.jspecify.annotations.NullMarked;
