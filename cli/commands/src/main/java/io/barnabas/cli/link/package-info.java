/** The commands for links. The nodes decide; these commands display. */
@NullMarked
package io.barnabas.cli.link;

import org.jspecify.annotations.NullMarked;
