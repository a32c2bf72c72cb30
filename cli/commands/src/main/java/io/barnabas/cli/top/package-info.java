/** Commands that show the state of a whole cluster. */
@NullMarked
package io.barnabas.cli.top;

import org.jspecify.annotations.NullMarked;
