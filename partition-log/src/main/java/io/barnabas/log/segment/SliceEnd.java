package io.barnabas.log.segment;

import io.barnabas.log.index.IndexEntry;
import io.barnabas.log.index.IndexSink;
import io.barnabas.log.rules.BatchHeader;
import java.io.IOException;
import java.util.Optional;

/**
 * The limits of a slice, and the search for its end: by the index to a batch near the end, and from there by the batches'
 * headers.
 *
 * @param start the position of the slice's first batch
 */
record SliceEnd(long start, long upperOffset, int maxBytes, boolean atLeastOne) {

    /** A distance that is not worth a search: large batches have no nearer entry. */
    private static final int NEAR_BYTES = SegmentIndex.LARGE_BATCH_INTERVAL_BYTES;

    private static final int MAX_LOOKUPS = 12;

    /**
     * Returns an index entry within the slice, near its end; empty when the start is as near. The index is ordered by offset,
     * so the offset of the last byte is estimated from the known positions on both sides of it. The caller has to compare the
     * entry with the file.
     *
     * @param offset an offset in the slice's first batch
     */
    Optional<IndexEntry> search(IndexSink index, long segmentBase, long offset, Extent extent) {
        long target = Math.min(start + maxBytes, extent.size());
        Optional<IndexEntry> best = Optional.empty();
        long lowOffset = offset;
        long lowPosition = start;
        long highOffset = extent.nextOffset();
        long highPosition = extent.size();
        boolean isStuck = false;
        for (int lookup = 0; lookup < MAX_LOOKUPS && target - lowPosition > NEAR_BYTES; lookup++) {
            // Records of very different sizes mislead the estimate, so every third lookup halves the range.
            double share = lookup % 3 == 2 ? 0.5 : (double) (target - lowPosition) / (highPosition - lowPosition);
            // After a lookup that found nothing new, the next one tells whether any entry is left between the two.
            long estimate = isStuck ? highOffset : lowOffset + Math.max(1, (long) (share * (highOffset - lowOffset)));
            long probe = Math.min(estimate, Math.min(highOffset - 1, upperOffset));
            if (probe <= lowOffset) {
                break;
            }
            Optional<IndexEntry> entry =
                    index.floor(probe).filter(found -> found.segmentBase() == segmentBase && found.position() > start);
            isStuck = entry.equals(best) && highPosition < extent.size();
            if (entry.isPresent() && entry.get().position() > target) {
                highOffset = entry.get().offset();
                highPosition = entry.get().position();
            } else {
                lowOffset = probe;
                if (entry.isPresent()) {
                    lowPosition = entry.get().position();
                    best = entry;
                }
            }
        }
        return best;
    }

    /** The end of a slice: the position and the offset after its last batch. */
    record Reached(long position, long offset) {}

    /** Returns the end of the slice, given a cursor at the start or at a batch within the slice. */
    Reached walk(HeaderCursor cursor) throws IOException {
        long end = cursor.nextPosition();
        BatchHeader header = cursor.next();
        long nextOffset = header == null ? upperOffset : header.baseOffset();
        for (; header != null; header = cursor.next()) {
            boolean fits = cursor.nextPosition() - start <= maxBytes || atLeastOne && end == start;
            if (header.nextOffset() > upperOffset || !fits) {
                break;
            }
            end = cursor.nextPosition();
            nextOffset = header.nextOffset();
            if (nextOffset == upperOffset) {
                break;
            }
        }
        return new Reached(end, nextOffset);
    }
}
