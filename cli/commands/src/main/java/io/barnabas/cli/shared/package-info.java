/** Code that every command needs: the cluster it talks to, the options of its command line, its output, and its failures. */
@NullMarked
package io.barnabas.cli.shared;

import org.jspecify.annotations.NullMarked;
