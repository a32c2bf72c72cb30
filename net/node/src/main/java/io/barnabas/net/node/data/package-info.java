/** The data directories of a node: formatting, locking, the cluster id and the first users. */
@NullMarked
package io.barnabas.net.node.data;

import org.jspecify.annotations.NullMarked;
