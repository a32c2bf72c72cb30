/** {@code barnabas group}: the members of groups, their lag, their committed offsets, and their dead letter queues. */
@NullMarked
package io.barnabas.cli.group;

import org.jspecify.annotations.NullMarked;
