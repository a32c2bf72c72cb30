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

    /** The objects that a batch takes in its destination until it is committed. */
    private static final int BATCH_OVERHEAD = 600;

    private static final int FEWEST_BATCHES = 100;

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

    /**
     * Returns how many batches a partition may take from a response. One that has so many uncommitted is not fetched. It gets half
     * of the room that is left, so a partition that cannot commit leaves room for the others.
     *
     * @param memory as for {@link #next}; the objects of batches may take half as much again
     * @param uncommitted the batches of all the fetcher's partitions that have no outcome yet
     */
    public static int batches(long memory, long uncommitted) {
        long room = memory / 2 / BATCH_OVERHEAD - uncommitted;
        return Math.clamp(room / 2, FEWEST_BATCHES, Integer.MAX_VALUE);
    }
}
