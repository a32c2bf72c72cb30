/** Runs the periodic background tasks of a node, and knows which of them fail or hang. */
@NullMarked
package io.barnabas.tasks;

import org.jspecify.annotations.NullMarked;
