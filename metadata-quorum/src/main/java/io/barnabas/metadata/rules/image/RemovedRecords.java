package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.codec.Tag;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The records that the reversal of a link has removed from a topic, until they are mirrored back. Nodes keep them set aside, and
 * the bucket keeps the directory of a replaced topic.
 *
 * @param ids the id of each replaced topic, and the {@link #truncationId} of each truncation. When the records are mirrored back,
 *     these ids are added to the deleted topics, which allows the erasure even after the link is gone.
 * @param endOffsets by partition number, the ends of the logs before the removal
 */
public record RemovedRecords(@Tag(1) List<UUID> ids, @Tag(2) List<Long> endOffsets) {

    public RemovedRecords {
        ids = List.copyOf(ids);
        endOffsets = List.copyOf(endOffsets);
    }

    /** Returns the id of the records that one command has truncated, given the id of the topic or of any of its partitions. */
    public static UUID truncationId(UUID topicOrPartition, long generation) {
        return derived(PartitionIds.of(topicOrPartition, 0) + " truncated in " + generation);
    }

    /** Returns an id for the topic that replaces another one. Half of it names that topic, at any feature level. */
    public static UUID replacementId(UUID topicOrPartition, UUID random) {
        return new UUID(
                derived(PartitionIds.of(topicOrPartition, 0) + " replaced").getMostSignificantBits(),
                random.getLeastSignificantBits());
    }

    /** Whether a reversal has replaced a topic by the one with {@code newTopicId}. */
    public static boolean isReplacedBy(UUID topicOrPartition, UUID newTopicId) {
        return replacementId(topicOrPartition, newTopicId).equals(newTopicId);
    }

    private static UUID derived(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the former end of a partition; 0 if the partition was added later. */
    public long endOffset(int partition) {
        return partition < endOffsets.size() ? endOffsets.get(partition) : 0;
    }

    /** Adds a further removal. The logs are closed meanwhile, so the first end offsets are the highest. */
    public RemovedRecords with(UUID id) {
        return new RemovedRecords(
                Stream.concat(ids.stream(), Stream.of(id)).distinct().toList(), endOffsets);
    }
}
