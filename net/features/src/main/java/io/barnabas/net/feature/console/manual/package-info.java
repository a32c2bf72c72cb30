/** The documents of {@code docs/} as a site that needs nothing beside itself. */
@NullMarked
package io.barnabas.net.feature.console.manual;

import org.jspecify.annotations.NullMarked;
