/**
 * Runs the periodic background tasks of a node, knows which of them fail or hang, and counts internal errors. It also has the
 * waits and the RocksDB options that all modules share.
 */
@NullMarked
package io.barnabas.tasks;

import org.jspecify.annotations.NullMarked;
