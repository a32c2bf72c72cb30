/** Decides which changes of settings delete records or lower durability. */
@NullMarked
package io.barnabas.net.common.config.rules;

import org.jspecify.annotations.NullMarked;
