/**
 * Periodic work for replicas: retention deletes old records, scrubbing reads data again to find damage, missing index
 * entries are restored, and key filters are built.
 */
@NullMarked
package io.barnabas.log.upkeep;

import org.jspecify.annotations.NullMarked;
