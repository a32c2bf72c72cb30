package io.barnabas.net.feature.copy.mirror.rules;

import java.util.Optional;

/**
 * The log start offset of a partition at its source. A copy follows a wanted deletion, and never an accepted loss.
 *
 * @param deletedBelow the offset below which the source was seen deleting records, read before the source is asked about losses
 * @param keptBelow the offset below which the copy was reported to keep records, which only a later deletion removes
 */
public record SourceStart(long offset, long deletedBelow, long keptBelow) {

    /**
     * Returns the offset below which a copy may delete its records.
     *
     * @param isIntact whether the source knows of no loss in the topic
     * @param givenUpBelow the offset below which the source has accepted a loss; empty if it does not store that
     * @param hasStoppedTiering whether the copy is tiered and the source is no longer, the only sign of a loss that every source shows
     */
    public long wantedBelow(boolean isIntact, Optional<Long> givenUpBelow, boolean hasStoppedTiering) {
        long deleted = isIntact ? offset : Math.min(offset, deletedBelow);
        long lost = givenUpBelow.orElse(hasStoppedTiering ? offset : 0);
        return deleted > Math.max(lost, keptBelow) ? deleted : 0;
    }
}
