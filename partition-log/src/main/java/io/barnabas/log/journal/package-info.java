/**
 * The writers of the log directories, and their journals. Segments remain the log; the journal only makes the small batches of
 * many logs durable with one fsync, and is read only after a crash.
 *
 * <pre>
 *   small writes of all logs --> a buffer for each log, and one round in the journal --> fsync --> durable
 *   a buffer that is full, or a second old --> its segment
 *   other changes of one log --> its segments --> fsync of these --> durable
 *   checkpoint: write the buffers and fsync the segments of a journal file's logs, store the mark, reuse the file
 * </pre>
 *
 * {@link io.barnabas.log.journal.DiskWriter} runs the rounds, and {@link io.barnabas.log.journal.JournalScan} reads them back.
 * {@link io.barnabas.log.rules.JournalPace} sizes rounds and checkpoints by the disk's speed.
 */
@NullMarked
package io.barnabas.log.journal;

import org.jspecify.annotations.NullMarked;
