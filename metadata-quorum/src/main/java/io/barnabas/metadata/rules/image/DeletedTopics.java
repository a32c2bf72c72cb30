package io.barnabas.metadata.rules.image;

import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The topics that were deleted last. A topic that is merely missing from the metadata may have been lost with a part of
 * the metadata, so only this list allows erasing its records. It also has the ids of {@link RemovedRecords} that were mirrored
 * back.
 *
 * @param ids newest first
 */
public record DeletedTopics(List<UUID> ids) {

    public static final DeletedTopics NONE = new DeletedTopics(List.of());

    static final int LIMIT = 10_000;

    public DeletedTopics {
        ids = List.copyOf(ids);
    }

    /** Whether a topic, given by its own id or by that of one of its {@linkplain PartitionIds partitions}, is listed. */
    public boolean contains(UUID id) {
        return ids.stream().anyMatch(topicId -> PartitionIds.belongs(id, topicId));
    }

    public DeletedTopics without(Collection<UUID> topicIds) {
        return new DeletedTopics(
                ids.stream().filter(id -> !topicIds.contains(id)).toList());
    }

    public DeletedTopics with(UUID topicId) {
        return new DeletedTopics(
                Stream.concat(Stream.of(topicId), ids.stream()).limit(LIMIT).toList());
    }
}
