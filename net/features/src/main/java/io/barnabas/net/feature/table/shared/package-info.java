/** The layout of {@code table.url}, the stored state of a table, and the messages between a node and its converter. */
@NullMarked
package io.barnabas.net.feature.table.shared;

import org.jspecify.annotations.NullMarked;
