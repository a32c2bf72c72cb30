/** The selection of the records that can be restored from the files of a set-aside log. */
@NullMarked
package io.barnabas.cli.restore.aside.rules;

import org.jspecify.annotations.NullMarked;
