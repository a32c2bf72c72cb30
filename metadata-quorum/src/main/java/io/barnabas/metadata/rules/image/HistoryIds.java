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

    /** No cluster that counts its producer ids from 0 gets this far. */
    private static final long LOWEST_PRODUCER_ID = 1L << 40;

    /** Returns the id of a history: random, positive and below 2^53, so that it is exact as a number in JSON. */
    public static long idFrom(long seed) {
        // Fibonacci hashing to 52 bits.
        return LOWEST_PRODUCER_ID + ((seed * 0x9E3779B97F4A7C15L) >>> 12);
    }

    /** Whether a producer id was reserved in the present history. Another history may have used any other id. */
    public static boolean hasReserved(MetadataImage image, long producerId) {
        return producerId >= image.history().firstProducerId() && producerId < image.nextProducerId();
    }
}
