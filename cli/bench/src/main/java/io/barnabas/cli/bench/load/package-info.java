/** The measurements themselves: stock clients that put a cluster under a load and time its answers. */
@NullMarked
package io.barnabas.cli.bench.load;

import org.jspecify.annotations.NullMarked;
