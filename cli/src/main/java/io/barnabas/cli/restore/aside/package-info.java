/** {@code barnabas set-aside restore}: copies the records of a set-aside log into a topic. */
@NullMarked
package io.barnabas.cli.restore.aside;

import org.jspecify.annotations.NullMarked;
