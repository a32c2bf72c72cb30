/** The HTTP server of a node: routing, logins, and the pages for health and metrics. */
@NullMarked
package io.barnabas.net.broker.http;

import org.jspecify.annotations.NullMarked;
