/** Parquet files in an object store, written and read with Parquet's own encoders but without Hadoop. */
@NullMarked
package io.barnabas.tables.parquet;

import org.jspecify.annotations.NullMarked;
