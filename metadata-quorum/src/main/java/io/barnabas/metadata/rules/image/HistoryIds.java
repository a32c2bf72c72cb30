package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.codec.Tag;

/**
 * The ids with which a cluster counts since its last {@code BeginHistory}.
 *
 * @param firstProducerId the start of this history's producer ids
 * @param registryId identifies the last history that may have lost schemas; 0 if there was none
 */
public record HistoryIds(
        @Tag(1) long firstProducerId, @Tag(2) long registryId) {
    public static final HistoryIds FIRST = new HistoryIds(0, 0);

    /** Whether a producer id was reserved in the present history. Another history may have used any other id. */
    public static boolean hasReserved(MetadataImage image, long producerId) {
        return producerId >= image.history().firstProducerId() && producerId < image.nextProducerId();
    }
}
