package io.barnabas.log.segment;

import io.barnabas.log.rules.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the batch headers of a segment file one after the other. Small batches are read a page at a time, one read for many,
 * and in longer pages when there are many of them; after a large batch only the next header is read. The caller holds the
 * file.
 */
final class HeaderCursor {

    private static final int PAGE = 4096;
    private static final int LONG_PAGE = 8 * PAGE;

    private final SegmentFile file;
    private final long limit;
    private ByteBuffer page = ByteBuffer.allocate(PAGE).limit(0);
    private long pageStart;
    private long next;
    private long position = -1;
    private int smallReads;

    /**
     * @param position the position at which a batch begins
     * @param limit the position at which the last batch ends
     */
    HeaderCursor(SegmentFile file, long position, long limit) {
        this.file = file;
        this.next = position;
        this.limit = limit;
    }

    /** The position of the batch whose header was returned last. */
    long position() {
        return position;
    }

    /** The position of the batch after the one whose header was returned last. */
    long nextPosition() {
        return next;
    }

    /**
     * Returns the next header, or null at the limit.
     *
     * @throws CorruptLogException when no batch can begin there
     */
    @Nullable
    BatchHeader next() throws IOException {
        if (next >= limit) {
            return null;
        }
        Optional<BatchHeader> header = peek();
        if (header.isEmpty()) {
            throw new CorruptLogException(
                    file.path(), next, "only " + (limit - next) + " bytes are left, too few for a batch header");
        }
        Optional<String> fault = faultOf(header.get());
        if (fault.isPresent()) {
            throw new CorruptLogException(file.path(), next, fault.get());
        }
        position = next;
        next += header.get().sizeInBytes();
        return header.get();
    }

    /** Returns the next header without checking it; empty when too few bytes are left. */
    Optional<BatchHeader> peek() throws IOException {
        if (limit - next < BatchHeader.SIZE) {
            return Optional.empty();
        }
        long at = next - pageStart;
        if (at < 0 || at + BatchHeader.SIZE > page.limit()) {
            int wanted = bytesToRead();
            page.clear().limit((int) Math.min(wanted, limit - next));
            int read = file.read(page, next);
            page.flip();
            pageStart = next;
            at = 0;
            if (read < BatchHeader.SIZE) {
                return Optional.empty();
            }
        }
        return Optional.of(BatchHeader.parse(page, (int) at));
    }

    private int bytesToRead() {
        if (position >= 0 && next - position >= PAGE) {
            return BatchHeader.SIZE;
        }
        if (++smallReads == 3) {
            page = ByteBuffer.allocate(LONG_PAGE);
        }
        return page.capacity();
    }

    /** Returns why a header at the next position cannot be that of a stored batch; empty when it can. */
    Optional<String> faultOf(BatchHeader header) {
        return faultOf(header, limit - next);
    }

    /** Returns why a header cannot be that of a stored batch when {@code left} bytes are left; empty when it can. */
    static Optional<String> faultOf(BatchHeader header, long left) {
        if (header.magic() != BatchHeader.MAGIC) {
            return Optional.of("found a batch of format " + header.magic() + "; expected format 2");
        }
        if (header.sizeInBytes() < BatchHeader.SIZE || header.sizeInBytes() > left) {
            return Optional.of("a batch declares " + (header.sizeInBytes() & 0xFFFF_FFFFL) + " bytes, but only " + left
                    + " remain in the file");
        }
        // Compaction removes records, and keeps an empty batch for the sake of its header.
        if (header.recordCount() < 0
                || header.lastOffsetDelta() < 0
                || header.recordCount() - 1 > header.lastOffsetDelta()
                || header.nextOffset() < 0) {
            return Optional.of(
                    "a batch of " + header.recordCount() + " records spans offsets 0 to " + header.lastOffsetDelta());
        }
        return Optional.empty();
    }
}
