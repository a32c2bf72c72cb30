/** Calculates the progress of long work, and the time that is left. */
@NullMarked
package io.barnabas.cli.shared.rules;

import org.jspecify.annotations.NullMarked;
