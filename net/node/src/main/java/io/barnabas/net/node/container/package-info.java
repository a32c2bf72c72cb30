/** The container around a node: its files and commands, and the files that are written before the node starts. */
@NullMarked
package io.barnabas.net.node.container;

import org.jspecify.annotations.NullMarked;
