/**
 * The measurements themselves: stock clients that put a cluster under a load and time its answers. The measuring programs in
 * {@code .ci} use the public classes too; {@code .ci/run programs} compiles them.
 */
@NullMarked
package io.barnabas.cli.bench.load;

import org.jspecify.annotations.NullMarked;
