package io.barnabas.log.journal;

import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A log as its {@link DiskWriter} sees it. A log that was {@linkplain DiskWriter#add added} is worked on by one thread at a
 * time, until {@link #roundEnded} or {@link #writeAndSync} has returned; it adds itself again when more has gathered by then.
 */
public interface DiskLog {

    /**
     * Notes the queue that the log waits in from now on: until {@link #roundEnded}, or until {@link #writeAndSync} begins.
     *
     * @param turns counts the logs whose turn has come in that queue
     */
    void waitsIn(LongSupplier turns);

    /** Whether all that waits is appends of at most this many bytes together. */
    boolean hasSmallWrite(int mostBytes);

    /**
     * Appends what waits to the segments, without a sync, and adds it to a round.
     *
     * @param round null when the write need not be durable
     * @return false when the log needs {@link #writeAndSync} instead: it has no small write, it is busy, or it has failed
     */
    boolean writeSmall(@Nullable JournalRound round, int mostBytes);

    /**
     * Writes the batches of earlier rounds that wait in memory, without a sync. May run beside the other methods.
     *
     * @param mayOpen is asked if the file has to be opened or created; after a refusal, the batches wait for the checkpoint
     * @return false after such a refusal
     */
    boolean writeBuffered(BooleanSupplier mayOpen);

    /** Reports that the round of {@link #writeSmall} is durable. */
    void roundEnded();

    /** Carries out all that waits, and syncs the segments, also for a round that could not be written. May take long. */
    void writeAndSync();

    /**
     * Makes the log independent of all entries that it has added to rounds so far: its segments are synced, or else it is
     * durably marked as having lost records. May run beside the other methods.
     *
     * @throws IOException when neither was possible, so that the entries must be kept
     */
    void checkpoint() throws IOException;
}
