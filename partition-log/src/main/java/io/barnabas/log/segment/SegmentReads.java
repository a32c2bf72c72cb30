package io.barnabas.log.segment;

import io.barnabas.tasks.ExpectedFailure;
import java.io.IOException;
import java.util.List;

/** Finds the segment that holds an offset, and keeps its file open while it is read. For any number of threads. */
final class SegmentReads {

    /** Returns the current segments. */
    interface Segments {
        List<Segment> get() throws IOException;
    }

    /** Reads a segment. */
    interface Reading<T> {
        T in(Segment segment) throws IOException;
    }

    private final Segments segments;

    SegmentReads(Segments segments) {
        this.segments = segments;
    }

    FileSlice slice(long offset, long upperOffset, int maxBytes, boolean atLeastOne) throws IOException {
        while (true) {
            Segment segment = holding(offset);
            if (!segment.file().retain()) {
                continue;
            }
            FileSlice slice = null;
            try {
                slice = sliceOf(segment, offset, upperOffset, maxBytes, atLeastOne);
                return slice;
            } finally {
                if (slice == null) {
                    segment.file().release();
                }
            }
        }
    }

    private static FileSlice sliceOf(Segment segment, long offset, long upperOffset, int maxBytes, boolean atLeastOne)
            throws IOException {
        // Each slice keeps its file open, and one fetch may ask for more partitions than there are descriptors.
        if (!atLeastOne && !segment.file().hasDescriptor()) {
            return new FileSlice(segment.file(), 0, 0, 0);
        }
        FileSlice slice = segment.slice(offset, upperOffset, maxBytes, atLeastOne);
        if (slice.bytesInFile() > 0) {
            // A cold file is opened now, while the reader can report that it is gone.
            segment.file().channel();
        }
        return slice;
    }

    void scan(long fromOffset, long toOffset, BatchVisitor visitor) throws IOException {
        long next = fromOffset;
        while (next < toOffset) {
            long from = next;
            long reached = in(from, segment -> {
                segment.scan(from, toOffset, visitor);
                return segment.extent().nextOffset();
            });
            if (reached <= from) {
                return;
            }
            next = reached;
        }
    }

    /** Runs a read in the segment that holds {@code offset}. */
    <T> T in(long offset, Reading<T> reading) throws IOException {
        while (true) {
            Segment segment = holding(offset);
            if (segment.file().retain()) {
                try {
                    return reading.in(segment);
                } finally {
                    segment.file().release();
                }
            }
        }
    }

    Segment holding(long offset) throws IOException {
        List<Segment> all = segments.get();
        long start = all.getFirst().baseOffset();
        if (offset < start) {
            throw new TrimmedException("log " + all.getFirst().file().path().getParent() + " starts at offset " + start
                    + " and does not contain offset " + offset);
        }
        return all.get(indexOf(all, offset));
    }

    /** The index of the last segment that begins at or below an offset. */
    static int indexOf(List<Segment> all, long offset) {
        int low = 0;
        int high = all.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (all.get(middle).baseOffset() <= offset) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** A read below the log's start, which retention can move at any time. */
    private static final class TrimmedException extends IllegalArgumentException implements ExpectedFailure {

        private static final long serialVersionUID = 1;

        TrimmedException(String message) {
            super(message);
        }
    }
}
