/** {@code barnabas node}: runs a node, shows nodes, and moves leadership and replicas away from them. */
@NullMarked
package io.barnabas.cli.node;

import org.jspecify.annotations.NullMarked;
