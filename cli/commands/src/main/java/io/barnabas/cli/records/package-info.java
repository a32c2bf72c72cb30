/** {@code barnabas produce}, {@code consume} and {@code take}: lines of text become records, and records become lines. */
@NullMarked
package io.barnabas.cli.records;

import org.jspecify.annotations.NullMarked;
