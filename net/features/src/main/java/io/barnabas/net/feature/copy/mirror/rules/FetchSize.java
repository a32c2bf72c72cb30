package io.barnabas.net.feature.copy.mirror.rules;

/**
 * Chooses the size of fetch responses. They must be large to fill a connection with a long delay, and small enough to arrive
 * before the timeout over a slow one.
 */
public final class FetchSize {

    public static final int SMALLEST = 256 << 10;
    public static final int FIRST = 1 << 20;
    public static final int LARGEST = 16 << 20;

    private static final long FAST_NS = 1_000_000_000L;
    private static final long SLOW_NS = 3 * FAST_NS;

    /** A fetcher holds a response, and the converted batches of up to three. */
    private static final int RESPONSES_IN_MEMORY = 4;

    private FetchSize() {}

    /**
     * Returns the limit of the next response.
     *
     * @param limit the limit of the last one
     * @param memory the bytes that the fetcher may hold
     */
    public static int next(int limit, long receivedBytes, long elapsedNs, long memory) {
        long wanted = limit;
        if (elapsedNs > SLOW_NS) {
            wanted = limit / 2;
        } else if (isFull(limit, receivedBytes) && elapsedNs < FAST_NS) {
            wanted = 2L * limit;
        }
        return Math.clamp(Math.min(wanted, memory / RESPONSES_IN_MEMORY), SMALLEST, LARGEST);
    }

    /** Whether a response may have had no room for the records of further partitions. */
    public static boolean isFull(int limit, long receivedBytes) {
        return receivedBytes >= limit / 2;
    }

    /** Whether a fetcher that still holds so many bytes of batches may ask for more. */
    public static boolean hasRoom(int limit, long heldBytes) {
        return heldBytes < (RESPONSES_IN_MEMORY - 2L) * limit;
    }
}
