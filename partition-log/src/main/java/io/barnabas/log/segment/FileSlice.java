package io.barnabas.log.segment;

import io.barnabas.log.LogSlice;
import io.barnabas.log.rules.BatchHeader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Whole batches of one segment file, which stays open until the slice is released. */
final class FileSlice implements LogSlice {

    private final SegmentFile file;
    private final long position;
    private final int sizeInBytes;
    private final long offsetCount;
    private final AtomicBoolean released = new AtomicBoolean();

    /** Creates a slice that releases {@code file}, which the caller has retained. */
    FileSlice(SegmentFile file, long position, int sizeInBytes, long offsetCount) {
        this.file = file;
        this.position = position;
        this.sizeInBytes = sizeInBytes;
        this.offsetCount = sizeInBytes == 0 ? 0 : offsetCount;
    }

    Path path() {
        return file.path();
    }

    /** Returns the same batches with another channel. */
    BatchRegion reopen() throws IOException {
        return new BatchRegion(file.path(), file.openAgain(), position, sizeInBytes);
    }

    @Override
    public void read(ByteBuffer into, int from) throws IOException {
        int wanted = into.remaining();
        if (file.read(into, position + from) < wanted) {
            throw new CorruptLogException(file.path(), position, "the file ends within a batch");
        }
    }

    @Override
    public int bytesInFile() {
        return Math.clamp(file.writtenEnd() - position, 0, sizeInBytes);
    }

    @Override
    public FileChannel channel() {
        try {
            return file.channel();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public int sizeInBytes() {
        return sizeInBytes;
    }

    @Override
    public long offsetCount() {
        return offsetCount;
    }

    @Override
    public List<BatchHeader> headers() throws IOException {
        HeaderCursor cursor = new HeaderCursor(file, position, position + sizeInBytes);
        List<BatchHeader> headers = new ArrayList<>();
        for (BatchHeader header = cursor.next(); header != null; header = cursor.next()) {
            headers.add(header);
        }
        return headers;
    }

    @Override
    public void release() {
        if (!released.compareAndSet(false, true)) {
            throw new IllegalStateException("slice of " + file.path() + " was released twice");
        }
        try {
            file.release();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
