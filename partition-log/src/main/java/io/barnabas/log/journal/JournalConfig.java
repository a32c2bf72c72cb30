package io.barnabas.log.journal;

import java.util.function.IntSupplier;

/**
 * The sizes and intervals of a journal.
 *
 * @param fileBytes the size to which each of its two files may grow; 0 when there is no journal
 * @param roundBytes the size to which a round may always be filled, which is also the size of a new file
 * @param smallWriteBytes a log that has more to write at one time syncs its own segment, unless fsyncs are slow
 * @param checkpointMs the time after which a checkpoint begins, unless one is under way
 * @param filesPerStep the most logs that one {@link DiskWriter#step} syncs for a checkpoint, and the most files that it opens for
 *     buffered batches
 */
public record JournalConfig(
        long fileBytes, int roundBytes, int smallWriteBytes, long checkpointMs, int filesPerStep, Limits limits) {

    /** The default of {@code log.journal.bytes}. */
    public static final long DEFAULT_BYTES = 128L << 20;

    /** The size of the largest journal, which bounds the time of a replay. */
    public static final long MAX_BYTES = 1L << 30;

    /** Release 0.4.0 reads no larger rounds. */
    public static final int ROUND_BYTES = 1 << 20;

    /** A replay reads no larger rounds. */
    public static final int MAX_ROUND_BYTES = 16 << 20;

    /**
     * Holds the five batches of 16 KB that a producer with default settings may have under way for one partition. For a batch
     * of 128 KB, writing the bytes twice costs more than another fsync.
     */
    private static final int SMALL_WRITE_BYTES = 96 << 10;

    private static final long CHECKPOINT_MS = 30_000;
    private static final int FILES_PER_STEP = 200;

    /**
     * The sizes that a journal may reach on a slow disk.
     *
     * @param fileBytes that of a file, while the checkpoint of the other one has not ended
     * @param roundBytes returns that of a round
     */
    public record Limits(long fileBytes, IntSupplier roundBytes) {}

    /** Creates the settings of a journal whose sizes do not depend on the disk. */
    public JournalConfig(long fileBytes, int roundBytes, int smallWriteBytes, long checkpointMs, int filesPerStep) {
        this(
                fileBytes,
                roundBytes,
                smallWriteBytes,
                checkpointMs,
                filesPerStep,
                new Limits(fileBytes, () -> roundBytes));
    }

    /**
     * Returns the settings of a node.
     *
     * @param bytes the size of both files together, or 0
     * @param maxBytes the same while checkpoints are too slow for that size
     * @param maxRoundBytes as {@link Limits#roundBytes}
     */
    public static JournalConfig of(long bytes, long maxBytes, IntSupplier maxRoundBytes) {
        return new JournalConfig(
                fileBytesOf(bytes),
                ROUND_BYTES,
                SMALL_WRITE_BYTES,
                CHECKPOINT_MS,
                FILES_PER_STEP,
                new Limits(fileBytesOf(maxBytes), maxRoundBytes));
    }

    private static long fileBytesOf(long bytes) {
        return bytes == 0 ? 0 : Math.max(1, bytes / 2 / ROUND_BYTES) * ROUND_BYTES;
    }

    /** The size of the largest round. A file holds at least four, so that a checkpoint has time while they are written. */
    int maxRoundBytes() {
        return Math.clamp(Math.min(limits.roundBytes().getAsInt(), fileBytes / 4), roundBytes, MAX_ROUND_BYTES);
    }
}
