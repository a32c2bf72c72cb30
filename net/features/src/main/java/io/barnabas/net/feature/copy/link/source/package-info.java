/** Clients for the source cluster of a link, the settings that they may have, and their failures in words. */
@NullMarked
package io.barnabas.net.feature.copy.link.source;

import org.jspecify.annotations.NullMarked;
