/** The decisions of {@code group lag} and {@code group reset-offsets}, as plain values without clocks or clients. */
@NullMarked
package io.barnabas.cli.group.rules;

import org.jspecify.annotations.NullMarked;
