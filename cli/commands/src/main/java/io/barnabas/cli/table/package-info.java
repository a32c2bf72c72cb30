/** The commands for the Iceberg tables of topics. */
@NullMarked
package io.barnabas.cli.table;

import org.jspecify.annotations.NullMarked;
