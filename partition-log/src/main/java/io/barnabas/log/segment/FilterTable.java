package io.barnabas.log.segment;

import io.barnabas.log.filter.DamagedFilterException;
import io.barnabas.log.filter.FilterFile;
import io.barnabas.log.rules.OffsetRange;
import java.io.IOException;
import java.util.Arrays;

/**
 * The entries of a filter file that are known to describe its segment, from the first batch on. This is all that the heap has
 * of them: 16 bytes for each. Immutable.
 */
final class FilterTable {
    /** The offset at which each filter begins, and that at which the last one ends. */
    private final long[] offsets;

    /** The position at which each entry begins, and that at which the last one ends. */
    private final long[] positions;

    private final long segmentBytes;

    private FilterTable(long[] offsets, long[] positions, long segmentBytes) {
        this.offsets = offsets;
        this.positions = positions;
        this.segmentBytes = segmentBytes;
    }

    static FilterTable empty(Segment segment) {
        return new FilterTable(new long[] {segment.baseOffset()}, new long[1], 0);
    }

    /** Reads the entries up to the first that is damaged or describes other batches. The caller holds the segment's file. */
    static FilterTable read(FilterFile file, Segment segment) throws IOException {
        FilterTable table = empty(segment);
        long size = file.channel().size();
        try {
            while (table.fileBytes() < size) {
                FilterFile.Entry entry = file.entryAt(table.fileBytes());
                if (entry.end() > size
                        || entry.filter().fromOffset() != table.toOffset()
                        || !describes(entry, segment)) {
                    break;
                }
                table = table.plus(entry);
            }
            return table;
        } catch (DamagedFilterException e) {
            return table;
        }
    }

    private static boolean describes(FilterFile.Entry entry, Segment segment) throws IOException {
        return entry.lastBatchPosition() >= 0
                && entry.segmentBytes() <= segment.extent().size()
                && new HeaderCursor(segment.file(), entry.lastBatchPosition(), entry.segmentBytes())
                        .peek()
                        .filter(entry::endsWith)
                        .isPresent();
    }

    FilterTable plus(FilterFile.Entry entry) {
        return new FilterTable(
                plus(offsets, entry.filter().toOffset()), plus(positions, entry.end()), entry.segmentBytes());
    }

    private static long[] plus(long[] values, long last) {
        long[] more = Arrays.copyOf(values, values.length + 1);
        more[values.length] = last;
        return more;
    }

    /** The offset below which the segment has filters. */
    long toOffset() {
        return offsets[offsets.length - 1];
    }

    /** The bytes of the segment that have filters. */
    long segmentBytes() {
        return segmentBytes;
    }

    long fileBytes() {
        return positions[positions.length - 1];
    }

    /** Returns the newest block that may have a term, of offsets that all have filters; otherwise their beginning. */
    OffsetRange lastCandidates(FilterFile file, long hash, OffsetRange within) throws IOException {
        int found = Arrays.binarySearch(offsets, within.to() - 1);
        for (int i = found >= 0 ? found : -found - 2; i >= 0 && offsets[i + 1] > within.from(); i--) {
            FilterFile.Entry entry = file.entryAt(positions[i]);
            if (entry.filter().fromOffset() != offsets[i] || entry.filter().toOffset() != offsets[i + 1]) {
                throw new DamagedFilterException("its file was replaced");
            }
            OffsetRange candidates = file.lastCandidates(entry, hash, within.between(offsets[i], offsets[i + 1]));
            if (!candidates.isEmpty()) {
                return candidates;
            }
        }
        return new OffsetRange(within.from(), within.from());
    }
}
