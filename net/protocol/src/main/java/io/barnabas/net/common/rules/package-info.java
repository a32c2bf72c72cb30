/** Decisions that a node makes, and that a command shows before it asks the node to carry them out. */
@NullMarked
package io.barnabas.net.common.rules;

import org.jspecify.annotations.NullMarked;
