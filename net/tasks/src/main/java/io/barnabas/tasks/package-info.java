/** Runs the periodic background tasks of a node, knows which of them fail or hang, and counts internal errors. */
@NullMarked
package io.barnabas.tasks;

import org.jspecify.annotations.NullMarked;
