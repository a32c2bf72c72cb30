package io.barnabas.log.tier.rules;

import io.barnabas.log.rules.OffsetRange;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * Consecutive segments of a {@link PagedSegments}, at least one. They are packed to save heap: each field is kept as its
 * distance from the page's smallest value of that field, in as few bytes as the largest distance needs.
 */
public final class SegmentPage extends AbstractList<RemoteSegment> implements RandomAccess {
    private static final int FIELDS = 11;

    private final long[] smallest = new long[FIELDS];
    private final int[] widths = new int[FIELDS];
    private final byte[] packed;
    private final int size;
    private final long recordBytes;
    private final List<OffsetRange> ranges = new ArrayList<>(1);

    public SegmentPage(List<RemoteSegment> segments) {
        List<long[]> rows = segments.stream().map(SegmentPage::fieldsOf).toList();
        for (int field = 0; field < FIELDS; field++) {
            LongSummaryStatistics values = new LongSummaryStatistics();
            for (long[] row : rows) {
                values.accept(row[field]);
            }
            smallest[field] = values.getMin();
            widths[field] = Long.BYTES - Long.numberOfLeadingZeros(values.getMax() - values.getMin()) / Byte.SIZE;
        }
        size = rows.size();
        packed = new byte[size * Arrays.stream(widths).sum()];
        int position = 0;
        for (long[] row : rows) {
            for (int field = 0; field < FIELDS; field++) {
                for (int i = 0; i < widths[field]; i++) {
                    packed[position++] = (byte) ((row[field] - smallest[field]) >>> (i * Byte.SIZE));
                }
            }
        }
        recordBytes = recordBytesOf(segments);
        for (RemoteSegment segment : segments) {
            boolean continues = !ranges.isEmpty() && ranges.getLast().to() == segment.fromOffset();
            long from = continues ? ranges.removeLast().from() : segment.fromOffset();
            ranges.add(new OffsetRange(from, segment.toOffset()));
        }
    }

    private static long[] fieldsOf(RemoteSegment segment) {
        SegmentName name = segment.name();
        return new long[] {
            name.baseOffset(),
            name.nextOffset() - name.baseOffset(),
            name.leaderEpoch(),
            name.uploadedMs(),
            segment.fromOffset() - name.baseOffset(),
            segment.toOffset() - name.nextOffset(),
            segment.recordBytes(),
            segment.filterBytes(),
            segment.indexBytes(),
            segment.maxTimestamp() - name.uploadedMs(),
            segment.expiredMs()
        };
    }

    private static RemoteSegment segmentOf(long[] row) {
        SegmentName name = new SegmentName(row[0], row[0] + row[1], (int) row[2], row[3]);
        return new RemoteSegment(
                name,
                name.baseOffset() + row[4],
                name.nextOffset() + row[5],
                (int) row[6],
                (int) row[7],
                (int) row[8],
                name.uploadedMs() + row[9],
                row[10]);
    }

    @Override
    public RemoteSegment get(int index) {
        int position = Objects.checkIndex(index, size) * (packed.length / size);
        long[] row = smallest.clone();
        for (int field = 0; field < FIELDS; field++) {
            for (int i = 0; i < widths[field]; i++) {
                row[field] += Byte.toUnsignedLong(packed[position++]) << (i * Byte.SIZE);
            }
        }
        return segmentOf(row);
    }

    @Override
    public int size() {
        return size;
    }

    public long fromOffset() {
        return ranges.getFirst().from();
    }

    /** The offsets that the segments hold: one range, unless there are holes. */
    List<OffsetRange> ranges() {
        return ranges;
    }

    /** Returns the bytes of the records from the segment at an index on. */
    long recordBytesFrom(int index) {
        return index == 0 ? recordBytes : recordBytesOf(subList(index, size));
    }

    private static long recordBytesOf(List<RemoteSegment> segments) {
        return segments.stream()
                .filter(segment -> !segment.isPlaceholder())
                .mapToLong(RemoteSegment::recordBytes)
                .sum();
    }
}
