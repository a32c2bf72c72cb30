package io.barnabas.log.segment;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.LogSlice;
import io.barnabas.log.PartitionReplica.TimestampOffset;
import io.barnabas.log.rules.BatchHeader;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Batches in a file without a name, which vanishes when it is closed or the process ends. One thread writes it; after
 * {@link #seal} any number may read.
 */
public final class ScratchSegment implements Closeable {
    /** Bytes between two entries of the index in memory. */
    private static final int INDEX_INTERVAL = 16 << 10;

    private final Path directory;
    private final SegmentFile file;
    private final RecordTimes times;
    private int size;
    private long[] offsets = {};
    private int[] positions = {};

    public ScratchSegment(Path directory, DecompressionBudget decompression) throws IOException {
        this.directory = directory;
        this.file = new SegmentFile(SegmentFiles.direct(), directory.resolve(UUID.randomUUID() + ".tmp"));
        this.times = new RecordTimes(decompression);
        file.delete();
    }

    public Path directory() {
        return directory;
    }

    /** Appends bytes, which in the end have to be whole batches. */
    public void append(ByteBuffer bytes) throws IOException {
        FileChannel channel = file.channel();
        while (bytes.hasRemaining()) {
            size += channel.write(bytes, size);
        }
    }

    /** Returns a stream that appends. */
    public OutputStream output() {
        return new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                append(ByteBuffer.wrap(new byte[] {(byte) one}));
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                append(ByteBuffer.wrap(bytes, offset, length));
            }
        };
    }

    public int sizeInBytes() {
        return size;
    }

    /** Returns all batches for the writer, which must not have shared the segment. */
    public BatchRegion region() throws IOException {
        return new BatchRegion(file.path(), file.channel(), 0, size);
    }

    /** Ends the writing, and indexes the batches. */
    public void seal() throws IOException {
        offsets = new long[size / INDEX_INTERVAL + 1];
        positions = new int[offsets.length];
        int count = 0;
        HeaderCursor cursor = new HeaderCursor(file, 0, size);
        for (BatchHeader header = cursor.next(); header != null; header = cursor.next()) {
            if (count == 0 || cursor.position() - positions[count - 1] >= INDEX_INTERVAL) {
                offsets[count] = header.baseOffset();
                positions[count++] = (int) cursor.position();
            }
        }
        offsets = Arrays.copyOf(offsets, count);
    }

    private HeaderCursor near(long offset) {
        int found = Arrays.binarySearch(offsets, offset);
        return new HeaderCursor(file, positions[Math.max(0, found >= 0 ? found : -found - 2)], size);
    }

    /** Moves a cursor to the batch that holds or follows an offset, and returns its header; null when there is none. */
    private static @Nullable BatchHeader advance(HeaderCursor cursor, long offset) throws IOException {
        BatchHeader header = cursor.next();
        while (header != null && header.nextOffset() <= offset) {
            header = cursor.next();
        }
        return header;
    }

    private void retain() throws ClosedChannelException {
        if (!file.retain()) {
            throw new ClosedChannelException();
        }
    }

    /**
     * Returns batches as {@link SegmentLog#slice} does. The slice outlasts the closing of this segment.
     *
     * @throws ClosedChannelException when the segment is closed
     */
    public LogSlice slice(long offset, long upperOffset, int maxBytes, boolean atLeastOne) throws IOException {
        retain();
        try {
            HeaderCursor cursor = near(offset);
            BatchHeader header = advance(cursor, offset);
            long start = cursor.position();
            long end = start;
            long nextOffset = offset;
            while (header != null
                    && header.nextOffset() <= upperOffset
                    && (cursor.nextPosition() - start <= maxBytes || atLeastOne && end == start)) {
                end = cursor.nextPosition();
                nextOffset = header.nextOffset();
                header = cursor.next();
            }
            return new FileSlice(file, start, (int) (end - start), nextOffset - offset);
        } catch (IOException | RuntimeException e) {
            file.release();
            throw e;
        }
    }

    /** Whether the batch that holds or follows an offset {@linkplain BatchHeader#spans spans} another offset. */
    public boolean spans(long offset, long end) throws IOException {
        retain();
        try {
            BatchHeader header = advance(near(offset), offset);
            return header != null && header.spans(end);
        } finally {
            file.release();
        }
    }

    /** Whether a slice of this segment has its last batch. */
    public boolean endsWith(LogSlice slice) {
        return slice.position() + slice.sizeInBytes() == size;
    }

    /** Returns the first record at or after a timestamp, of those between two offsets; NONE when there is none. */
    public TimestampOffset find(long timestampMs, long fromOffset, long upperOffset) throws IOException {
        return search(timestampMs, false, fromOffset, upperOffset);
    }

    /** Returns the first record with the largest timestamp, of those between two offsets; NONE when there is none. */
    public TimestampOffset findMaxTimestamp(long fromOffset, long upperOffset) throws IOException {
        return search(0, true, fromOffset, upperOffset);
    }

    private TimestampOffset search(long timestampMs, boolean largest, long fromOffset, long upperOffset)
            throws IOException {
        retain();
        try {
            TimestampOffset best = TimestampOffset.NONE;
            HeaderCursor cursor = near(fromOffset);
            for (BatchHeader header = cursor.next();
                    header != null && header.nextOffset() <= upperOffset && (largest || best.offset() < 0);
                    header = cursor.next()) {
                long least = Math.max(timestampMs, best.timestampMs() + 1);
                if (header.nextOffset() > fromOffset
                        && (header.maxTimestamp() >= least || !header.tellsMaxTimestamp())) {
                    ByteBuffer batch = ByteBuffer.allocate(header.sizeInBytes());
                    file.read(batch, cursor.position());
                    TimestampOffset found = largest
                            ? times.largest(batch.flip(), fromOffset)
                            : times.firstAtOrAfter(batch.flip(), least, fromOffset, upperOffset);
                    best = found.timestampMs() >= least ? found : best;
                }
            }
            return best;
        } finally {
            file.release();
        }
    }

    /** Gives the file up; call exactly once. */
    @Override
    public void close() throws IOException {
        file.release();
    }
}
