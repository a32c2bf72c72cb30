/** {@code barnabas transaction}: shows open transactions and the consumers that they hold back, and aborts them. */
@NullMarked
package io.barnabas.cli.transaction;

import org.jspecify.annotations.NullMarked;
