/**
 * The checks at a checkpoint of a history. A failover or a recovery decides only afterwards which acknowledgements still
 * hold, and leaves several logs. {@code Losses} applies what the manual allows, and {@code Transcript} shows each log to
 * the checkers of operations. The checkers in this package compare logs with each other, with disks and with reports.
 */
@NullMarked
package io.barnabas.chaos.rules.checkpoint;

import org.jspecify.annotations.NullMarked;
