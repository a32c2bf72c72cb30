/** The decisions about columns, gaps, merges and snapshots. */
@NullMarked
package io.barnabas.tables.rules;

import org.jspecify.annotations.NullMarked;
