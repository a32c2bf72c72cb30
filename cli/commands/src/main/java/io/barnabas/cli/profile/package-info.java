/** The commands that give names to clusters. */
@NullMarked
package io.barnabas.cli.profile;

import org.jspecify.annotations.NullMarked;
