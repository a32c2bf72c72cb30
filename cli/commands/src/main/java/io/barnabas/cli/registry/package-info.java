/** The commands' client of a schema registry: finds the cluster's, logs in, and uses nothing but its HTTP API. */
@NullMarked
package io.barnabas.cli.registry;

import org.jspecify.annotations.NullMarked;
