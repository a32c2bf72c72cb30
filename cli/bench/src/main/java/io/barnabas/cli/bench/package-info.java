/** {@code barnabas bench}: the commands for measurements, and the reports of their results. */
@NullMarked
package io.barnabas.cli.bench;

import org.jspecify.annotations.NullMarked;
