/**
 * The last step of every command that copies: {@code restore}, {@code follow --finish} and {@code schema import}. The command
 * describes its source and its result, {@link io.barnabas.net.common.compare.rules.Comparison} finds the differences, and {@link
 * io.barnabas.cli.compare.ComparisonReport} prints them and decides the exit code. {@link io.barnabas.net.common.compare.ClusterReader}
 * describes a running cluster.
 */
@NullMarked
package io.barnabas.cli.compare;

import org.jspecify.annotations.NullMarked;
