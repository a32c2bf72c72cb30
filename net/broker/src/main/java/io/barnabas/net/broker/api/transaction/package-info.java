/** Handlers of transactions and their producers. */
@NullMarked
package io.barnabas.net.broker.api.transaction;

import org.jspecify.annotations.NullMarked;
