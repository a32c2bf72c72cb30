/**
 * The decisions of delayed delivery. A {@link ScheduleState} is the state that the log of a schedule topic adds up to; the
 * {@link Dispatcher} decides which notes its leader appends to that log, and a {@link Delivery} how the records of one
 * intent reach their partition.
 */
@NullMarked
package io.barnabas.net.feature.delay.rules;

import org.jspecify.annotations.NullMarked;
