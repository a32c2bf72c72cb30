/** The commands that decide which cluster owns a directory in the remote storage. */
@NullMarked
package io.barnabas.cli.storage;

import org.jspecify.annotations.NullMarked;
