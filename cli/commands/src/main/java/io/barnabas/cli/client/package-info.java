/** The commands that show the clients of a cluster. */
@NullMarked
package io.barnabas.cli.client;

import org.jspecify.annotations.NullMarked;
