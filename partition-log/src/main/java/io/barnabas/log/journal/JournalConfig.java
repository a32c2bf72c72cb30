package io.barnabas.log.journal;

/**
 * The sizes and intervals of a journal.
 *
 * @param fileBytes the size to which each of its two files may grow; 0 when there is no journal
 * @param roundBytes the size of the largest round, which is also the size of a new file
 * @param smallWriteBytes a log that has more to write at one time syncs its own segment
 * @param checkpointMs the time after which a checkpoint begins, unless one is under way
 * @param filesPerStep the most logs that one {@link DiskWriter#step} syncs for a checkpoint, and the most files that it opens for
 *     buffered batches
 */
public record JournalConfig(long fileBytes, int roundBytes, int smallWriteBytes, long checkpointMs, int filesPerStep) {

    /** The default of {@code log.journal.bytes}. */
    public static final long DEFAULT_BYTES = 128L << 20;

    static final int ROUND_BYTES = 1 << 20;
    /**
     * Holds the five batches of 16 KB that a producer with default settings may have under way for one partition. For a batch
     * of 128 KB, writing the bytes twice costs more than another fsync.
     */
    private static final int SMALL_WRITE_BYTES = 96 << 10;

    private static final long CHECKPOINT_MS = 30_000;
    private static final int FILES_PER_STEP = 200;

    /** @param bytes {@code log.journal.bytes}: the size of both files together, or 0 */
    public static JournalConfig of(long bytes) {
        long fileBytes = bytes == 0 ? 0 : Math.max(1, bytes / 2 / ROUND_BYTES) * ROUND_BYTES;
        return new JournalConfig(fileBytes, ROUND_BYTES, SMALL_WRITE_BYTES, CHECKPOINT_MS, FILES_PER_STEP);
    }
}
