/**
 * Decisions of a node about its partitions, as plain values: which replicas it runs, which are in sync, and which should
 * lead.
 */
@NullMarked
package io.barnabas.net.node.rules;

import org.jspecify.annotations.NullMarked;
