package io.barnabas.log.replication;

import io.barnabas.log.segment.OffsetFile;
import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The offset below which a log may lack tombstones and transaction markers, because its own compaction has removed them, or
 * that of a log from which it was copied. Releases before 0.4.0 did not store it.
 *
 * <p>Without a readable file, any missing record may have been one of them. The cleaned offset would be too low a bound: a copy
 * does not inherit it, and an interrupted compaction has not stored it.
 */
final class RemovedOffset {

    private final OffsetFile file;

    private final AtomicLong offset;

    private RemovedOffset(OffsetFile file, long offset) {
        this.file = file;

        this.offset = new AtomicLong(offset);
    }

    /** Reads the offset of a log that ends at {@code endOffset}. */
    static RemovedOffset open(SegmentFiles files, Path directory, long endOffset) throws IOException {
        OffsetFile file = OffsetFile.read(files, directory, OffsetFile.REMOVED);
        // A truncated log uses the later offsets again, and an unfinished copy is told the offset again.
        return new RemovedOffset(file, file.exists() ? Math.min(file.offset(), endOffset) : endOffset);
    }

    long offset() {
        return offset.get();
    }

    /** Whether this log, or one from which it was copied, is known to have been compacted. */
    boolean showsCompaction() {
        return file.exists();
    }

    /** Raises the offset before the log changes, durably. For one thread at a time. */
    void raiseTo(long removedTo) throws IOException {
        long raised = offset.accumulateAndGet(removedTo, Math::max);
        if (!file.exists() || file.offset() != raised) {
            file.write(raised);
        }
    }
}
