/**
 * The health verdict and its rules. {@code PartitionRule} decides from the reports of a partition's replicas whether it can
 * commit, and {@link HealthRule} makes the findings of the whole cluster.
 */
@NullMarked
package io.barnabas.net.admin.health.rules;

import org.jspecify.annotations.NullMarked;
