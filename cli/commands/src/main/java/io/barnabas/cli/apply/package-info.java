/**
 * Configuration as code: {@code export} and {@code apply}. {@code StateReader} reads a cluster, the rules compare it with a file,
 * {@code Preflight} asks the cluster whether it would accept the changes, and {@code Execution} makes them.
 */
@NullMarked
package io.barnabas.cli.apply;

import org.jspecify.annotations.NullMarked;
