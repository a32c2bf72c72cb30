package io.barnabas.log.journal;

import java.util.UUID;

/**
 * The log to which an entry of the journal belongs. Entries are replayed only into a log with the same identity, so those of a
 * deleted or repaired replica are skipped, and so are those from before a truncation.
 *
 * @param incarnation the incarnation of the replica
 * @param truncations how often records were ever removed from the log's end, as its recovery point has it
 */
public record LogIdentity(UUID partition, long incarnation, long truncations) {}
