/** Handlers that write and read records. */
@NullMarked
package io.barnabas.net.broker.api.record;

import org.jspecify.annotations.NullMarked;
