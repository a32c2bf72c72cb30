/** The requests that commands send about links, and their answers. */
@NullMarked
package io.barnabas.net.admin.message.link;

import org.jspecify.annotations.NullMarked;
