/** The web console, and the HTTP routes for topics, records, nodes and settings. Start at {@link ConsoleFeature}. */
@NullMarked
package io.barnabas.net.feature.console;

import org.jspecify.annotations.NullMarked;
