/** Serves the admin protocol: finds the row of a request, checks its permission, and forwards it or calls its handler. */
@NullMarked
package io.barnabas.net.broker.admin;

import org.jspecify.annotations.NullMarked;
