/** {@code barnabas set-aside}: lists, restores and deletes the logs that nodes have set aside instead of erasing them. */
@NullMarked
package io.barnabas.cli.aside;

import org.jspecify.annotations.NullMarked;
