package io.barnabas.log.replication;

import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.segment.OffsetFile;
import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * The offset below which a log may lack tombstones and transaction markers, because its own compaction has removed them, or
 * that of a log from which it was copied. It is stored from feature level 10 on.
 *
 * <p>Without a readable file, any missing record may have been one of them. The cleaned offset would be too low a bound: a copy
 * does not inherit it, and an interrupted compaction has not stored it.
 */
final class RemovedOffset {

    private final OffsetFile file;
    private final BooleanSupplier mayStore;
    private final AtomicLong offset;
    private volatile boolean hasReceivedGap;

    private RemovedOffset(OffsetFile file, BooleanSupplier mayStore, long offset) {
        this.file = file;
        this.mayStore = mayStore;
        this.offset = new AtomicLong(offset);
    }

    /** Reads the offset of a log that ends at {@code endOffset}. */
    static RemovedOffset open(SegmentFiles files, Path directory, long endOffset, BooleanSupplier mayStore)
            throws IOException {
        OffsetFile file = OffsetFile.read(files, directory, OffsetFile.REMOVED);
        // A truncated log uses the later offsets again, and an unfinished copy is told the offset again.
        return new RemovedOffset(file, mayStore, file.exists() ? Math.min(file.offset(), endOffset) : endOffset);
    }

    long offset() {
        return offset.get();
    }

    /** Whether this log, or one from which it was copied, is known to have been compacted. */
    boolean showsCompaction() {
        return file.exists() || hasReceivedGap;
    }

    /** Whether the feature level has the file, and the message that passes the offset on to a follower. */
    boolean isSupported() {
        return mayStore.getAsBoolean();
    }

    /** Raises the offset before the log changes, durably if that is supported. For one thread at a time. */
    void raiseTo(long removedTo) throws IOException {
        long raised = offset.accumulateAndGet(removedTo, Math::max);
        if (isSupported() && (!file.exists() || file.offset() != raised)) {
            file.write(raised);
        }
    }

    /** Notes a leader's batch that continues the log at an offset. Only compaction leaves gaps between batches. */
    void received(BatchHeader batch, long endOffset) {
        if (batch.firstMissing(endOffset) != BatchHeader.NONE_MISSING && !isSupported()) {
            if (batch.baseOffset() > endOffset) {
                hasReceivedGap = true;
            }
            offset.accumulateAndGet(batch.nextOffset(), Math::max);
        }
    }
}
