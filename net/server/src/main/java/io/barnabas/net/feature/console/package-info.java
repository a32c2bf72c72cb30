/** The HTTP server of a node: its health, its metrics, the console and the API that the console uses. */
@NullMarked
package io.barnabas.net.feature.console;

import org.jspecify.annotations.NullMarked;
