/** A node's service for links: it starts the parts that mirror other clusters, and answers the commands. */
@NullMarked
package io.barnabas.net.feature.copy.link;

import org.jspecify.annotations.NullMarked;
