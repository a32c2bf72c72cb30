/**
 * Filters for the JSON values of records. Start at {@code JsonFilter}: {@code FilterParser} has the grammar, and {@code Literal}
 * compares a field with a typed value.
 */
@NullMarked
package io.barnabas.net.common.record.rules;

import org.jspecify.annotations.NullMarked;
