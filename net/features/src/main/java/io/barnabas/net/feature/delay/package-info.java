/**
 * Delivers scheduled records. {@link Schedulers} runs a {@code Scheduler} for each schedule topic that the
 * node leads. That reads the {@code ScheduleLog} into an index in RocksDB, appends the notes that the rules ask for, and has the
 * {@code TargetTopic} write the records that are due.
 */
@NullMarked
package io.barnabas.net.feature.delay;

import org.jspecify.annotations.NullMarked;
