package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.codec.Tag;
import java.util.Comparator;

/**
 * The ids with which a cluster counts since its last {@code BeginHistory}.
 *
 * @param firstProducerId the start of this history's producer ids
 * @param registryId identifies the last history that may have lost schemas; 0 if there was none
 */
public record History(@Tag(1) long firstProducerId, @Tag(2) long registryId) {
    public static final History FIRST = new History(0, 0);

    /** Whether a producer id was reserved in the present history. Another history may have used any other id. */
    public static boolean hasReserved(MetadataImage image, long producerId) {
        return producerId >= image.history().firstProducerId() && producerId < image.nextProducerId();
    }

    /** Returns {@link #registryId}. A failover below feature level 9 has begun no history, so its link stands for one. */
    public static long ofRegistry(MetadataImage image) {
        return image.history().registryId() != 0
                ? image.history().registryId()
                : image.links().all().stream()
                        .filter(link -> !link.ownsTopics())
                        .max(Comparator.comparingLong(Link::epoch))
                        .map(link -> link.id().getLeastSignificantBits())
                        .orElse(0L);
    }
}
