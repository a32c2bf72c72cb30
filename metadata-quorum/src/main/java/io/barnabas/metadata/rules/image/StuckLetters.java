package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.codec.Tag;
import java.util.Collections;
import java.util.Comparator;
import java.util.Set;
import java.util.UUID;

/** A partition with records whose dead letters cannot be written, which puts its topic under the {@link DeletionHold}. */
public record StuckLetters(@Tag(1) UUID topicId, @Tag(2) int partition) {

    public static Set<StuckLetters> all(MetadataImage image) {
        return Set.copyOf(image.safety().stuckLetters());
    }

    static boolean covers(MetadataImage image, UUID topicId) {
        return Collections.binarySearch(
                        image.safety().stuckLetters(),
                        new StuckLetters(topicId, 0),
                        Comparator.comparing(StuckLetters::topicId))
                >= 0;
    }
}
