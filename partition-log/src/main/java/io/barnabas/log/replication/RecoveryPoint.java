package io.barnabas.log.replication;

import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.log.LostDataException;
import io.barnabas.log.directory.LogDirectories;
import io.barnabas.log.proto.DurableLog;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * Records outside of a log's directory up to where the log was durable, so that the loss of files is noticed: of a segment,
 * even the last one, or of the whole directory. The recovery point is never ahead of the disk. It is written before the
 * first batch of each segment counts as durable, in a sync that many logs share, and later now and then.
 *
 * <p>The recovery point is about the segments only: batches that are durable in the journal lie beyond it until a checkpoint.
 *
 * <p>Called by the thread that changes the log's files, one at a time.
 */
final class RecoveryPoint {

    /** The recovery point of a log that has never held anything. */
    static final byte[] NOTHING = DurableLog.getDefaultInstance().toByteArray();

    private final Function<byte[], CompletableFuture<Void>> store;
    /** What is durable in the log now. */
    private DurableLog reached;

    /** The recovery point that was written last. */
    private DurableLog written;

    /** Completes when the recovery point that covers the newest segment is durable. */
    private CompletableFuture<Void> noted = CompletableFuture.completedFuture(null);

    private RecoveryPoint(DurableLog stored, Function<byte[], CompletableFuture<Void>> store) {
        this.store = store;
        this.reached = stored;
        this.written = stored;
    }

    /**
     * Reads a stored recovery point.
     *
     * @param stored empty when the log is older than recovery points
     * @param store writes a recovery point; completes when it is durable
     */
    static RecoveryPoint read(Optional<byte[]> stored, Function<byte[], CompletableFuture<Void>> store)
            throws IOException {
        return new RecoveryPoint(parse(stored.orElse(NOTHING)), store);
    }

    private static DurableLog parse(byte[] stored) throws IOException {
        try {
            return DurableLog.parseFrom(stored);
        } catch (InvalidProtocolBufferException e) {
            throw new IOException("its recovery point cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * Returns a stored recovery point without what it says of the log's files. The number of truncations stays, since it selects
     * the entries of the journal that are replayed, and so does a recorded loss.
     */
    static byte[] withoutFiles(byte[] stored) throws IOException {
        return parse(stored).toBuilder()
                .clearStartOffset()
                .clearEndOffset()
                .clearHasAborted()
                .clearHighWatermark()
                .build()
                .toByteArray();
    }

    /** The log start offset as last written; the log may have been trimmed further. */
    long startOffset() {
        return written.getStartOffset();
    }

    /** The offset up to which the log was durable as last written; it may have grown since. */
    long endOffset() {
        return written.getEndOffset();
    }

    /**
     * Returns the stored high watermark of a log that was opened. A leader's can lie beyond its own log after a crash. It is then
     * lowered durably, so that it does not cover the records that are appended next.
     */
    long recoverHighWatermark(long logEndOffset) throws IOException {
        if (reached.getHighWatermark() > logEndOffset) {
            reached = reached.toBuilder().setHighWatermark(logEndOffset).build();
            await(write());
        }
        return reached.getHighWatermark();
    }

    /** Notes the high watermark, which is stored with the next write. */
    void committed(long highWatermark) {
        if (highWatermark > reached.getHighWatermark()) {
            reached = reached.toBuilder().setHighWatermark(highWatermark).build();
        }
    }

    /** Whether the log had a file of aborted transactions. */
    boolean hasAborted() {
        return written.getHasAborted();
    }

    /** How often records were ever removed from the log's end. */
    long truncations() {
        return written.getTruncations();
    }

    /** Notes for good that the log may lack records that were durable; completes when that is stored. */
    CompletableFuture<Void> lose(String reason) {
        reached = reached.toBuilder().setLoss(reason).build();
        return write();
    }

    /** As {@link #lose(String)}, for a log that is not open. */
    static CompletableFuture<Void> lose(LogDirectories directories, UUID id, String reason) {
        try {
            return read(directories.recoveryPoint(id), point -> directories.storeRecoveryPoint(id, point))
                    .lose(reason);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** @throws LostDataException when a loss was {@linkplain #lose noted} */
    void requireNoLoss() throws LostDataException {
        if (!written.getLoss().isEmpty()) {
            throw new LostDataException(written.getLoss());
        }
    }

    /** @throws LostDataException when a log that ends at {@code logEndOffset} lacks records that were durable */
    void require(long logEndOffset) throws LostDataException {
        if (logEndOffset < endOffset()) {
            throw new LostDataException("its segments end at offset " + logEndOffset + " but offsets below "
                    + endOffset() + " were durable");
        }
    }

    /**
     * Notes that the log is durable between two offsets.
     *
     * @param newestSegment the offset at which the newest segment begins
     * @return completes when the loss of the newest segment would be noticed; at once but for the segment's first batches
     */
    CompletableFuture<Void> reached(long newestSegment, long startOffset, long endOffset) {
        reached = reached.toBuilder()
                .setStartOffset(startOffset)
                .setEndOffset(endOffset)
                .build();
        long unseen = Math.max(newestSegment, startOffset);
        if (endOffset > unseen && (written.getEndOffset() <= unseen || noted.isCompletedExceptionally())) {
            noted = write();
        }
        return noted;
    }

    /** Lowers the recovery point and counts a truncation, durably, before the log is truncated or begins anew. */
    void truncateTo(long endOffset) throws IOException {
        reached = reached.toBuilder()
                .setStartOffset(Math.min(endOffset, reached.getStartOffset()))
                .setEndOffset(Math.min(endOffset, reached.getEndOffset()))
                .setHighWatermark(Math.min(endOffset, reached.getHighWatermark()))
                .setTruncations(reached.getTruncations() + 1)
                .build();
        await(write());
    }

    /** Notes that the log has begun anew at an offset, durably. */
    void resetTo(long offset) throws IOException {
        reached = DurableLog.newBuilder()
                .setStartOffset(offset)
                .setEndOffset(offset)
                .setTruncations(reached.getTruncations())
                .build();
        await(write());
    }

    /** Notes that the log has a file of aborted transactions, durably. */
    void hasAborted(boolean has) throws IOException {
        if (has && !reached.getHasAborted()) {
            reached = reached.toBuilder().setHasAborted(true).build();
            await(write());
        }
    }

    /** Writes the recovery point if it has changed, without waiting for the disk. */
    void keepUp() {
        if (!reached.equals(written)) {
            CompletableFuture<Void> _ = write();
        }
    }

    private CompletableFuture<Void> write() {
        written = reached;
        return store.apply(reached.toByteArray());
    }

    /** Waits until a written recovery point is durable. */
    static void await(CompletableFuture<Void> noted) throws IOException {
        try {
            noted.join();
        } catch (CompletionException e) {
            Throwable cause = noted.exceptionNow();
            throw new IOException("its recovery point cannot be written: " + cause.getMessage(), e);
        }
    }
}
