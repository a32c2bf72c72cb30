/** The commands for spaces. */
@NullMarked
package io.barnabas.cli.space;

import org.jspecify.annotations.NullMarked;
