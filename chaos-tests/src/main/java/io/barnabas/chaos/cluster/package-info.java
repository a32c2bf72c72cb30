/**
 * A cluster of real node processes into which faults can be injected. {@link io.barnabas.chaos.cluster.ChaosCluster} is
 * the entry point: it starts the nodes with the distribution's launcher, gives each its own network namespace where
 * possible ({@link io.barnabas.cli.conditions.Namespaces}), and removes everything at the end.
 */
@NullMarked
package io.barnabas.chaos.cluster;

import org.jspecify.annotations.NullMarked;
