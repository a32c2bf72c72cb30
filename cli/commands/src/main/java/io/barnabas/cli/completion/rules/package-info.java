/** Reads a command line that is being typed, and quotes names for the shell. */
@NullMarked
package io.barnabas.cli.completion.rules;

import org.jspecify.annotations.NullMarked;
