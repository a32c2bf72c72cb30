package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.codec.Tag;
import java.util.UUID;

/**
 * A request to truncate one partition.
 *
 * @param generation the generation of members in which the leader has named the offset and the end of its log
 * @param offset the records from here on are removed
 */
public record PartitionTruncation(
        @Tag(1) UUID topicId,
        @Tag(2) int partition,
        @Tag(3) long generation,
        @Tag(4) long offset) {}
