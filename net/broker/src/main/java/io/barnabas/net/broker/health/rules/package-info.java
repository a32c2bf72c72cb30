/**
 * The rules of the health verdict. {@code PartitionRule} decides from the reports of a partition's
 * replicas whether it can commit, and {@code HealthRule} makes the findings of the whole cluster.
 */
@NullMarked
package io.barnabas.net.broker.health.rules;

import org.jspecify.annotations.NullMarked;
