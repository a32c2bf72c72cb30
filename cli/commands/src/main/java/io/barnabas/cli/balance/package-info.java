/** The command {@code balance}, and what other commands need to give orders to the balancer and to follow them. */
@NullMarked
package io.barnabas.cli.balance;

import org.jspecify.annotations.NullMarked;
