/** Decides what a command means for each partition of a topic. */
@NullMarked
package io.barnabas.cli.partition.rules;

import org.jspecify.annotations.NullMarked;
