/** The code that nodes and commands share. It depends on neither the broker nor a feature. */
@NullMarked
package io.barnabas.net.common;

import org.jspecify.annotations.NullMarked;
