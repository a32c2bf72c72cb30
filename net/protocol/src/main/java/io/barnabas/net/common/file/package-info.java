/** Files that nodes and commands replace atomically. */
@NullMarked
package io.barnabas.net.common.file;

import org.jspecify.annotations.NullMarked;
