/**
 * Gives nodes on one Linux machine the links and disks of real ones, for the chaos tests and the benchmarks. {@link
 * io.barnabas.cli.conditions.rules.Conditions} names them, {@link io.barnabas.cli.conditions.Namespaces} imposes those of
 * the network, and {@link io.barnabas.cli.conditions.SlowStorage} those of files. No node uses this package.
 */
@NullMarked
package io.barnabas.cli.conditions;

import org.jspecify.annotations.NullMarked;
