/** The requests that commands send about links, and their answers. */
@NullMarked
package io.barnabas.net.feature.copy.link.message;

import org.jspecify.annotations.NullMarked;
