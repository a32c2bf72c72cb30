package io.barnabas.net.common.rules;

import io.barnabas.log.directory.SetAsideLog;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.RemovedRecords;

/** Recognizes the set-aside logs whose records a reversed link has mirrored back. */
public final class MirroredBackLogs {

    private MirroredBackLogs() {}

    /**
     * Whether a set-aside log was confirmed as mirrored back. Deleting a truncated topic confirms nothing: an operator does that
     * in order to restore it.
     */
    public static boolean covers(MetadataImage image, SetAsideLog log) {
        return switch (log.reason()) {
            case REVERSED ->
                image.deletedTopics().contains(RemovedRecords.truncationId(log.partitionId(), log.generation()))
                        // A whole replica that has missed a later truncation may be of the same generation.
                        && image.partitionOf(log.partitionId()).stream()
                                .flatMap(partition -> partition.truncations().stream())
                                .noneMatch(truncation -> truncation.generation() > log.generation());
            case REPLACED -> image.deletedTopics().contains(log.partitionId());
            default -> false;
        };
    }
}
