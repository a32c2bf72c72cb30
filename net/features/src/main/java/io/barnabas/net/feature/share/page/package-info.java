/** The HTTP pages for share groups and their dead letters. */
@NullMarked
package io.barnabas.net.feature.share.page;

import org.jspecify.annotations.NullMarked;
