/** The converter: a child process of a node that turns uploaded records into Iceberg tables. Start at {@code ConversionRound}. */
@NullMarked
package io.barnabas.tables;

import org.jspecify.annotations.NullMarked;
