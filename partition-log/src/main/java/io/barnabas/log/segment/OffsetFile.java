package io.barnabas.log.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An offset of compaction, in a file beside a log's segments. A damaged file counts as a missing one, which costs only work: the
 * log is cleaned from its start again, or its followers are copied anew.
 *
 * <pre>
 *   version (4)   offset (8)   CRC-32C of both (4)
 * </pre>
 */
public final class OffsetFile {

    /** The name of the file with the offset up to which the log has been compacted. */
    static final String CLEANED = "cleaned-offset";

    /** The name of the file with the offset below which the log may lack tombstones and transaction markers. */
    public static final String REMOVED = "removed-offset";

    private static final Logger LOG = LoggerFactory.getLogger(OffsetFile.class);

    private static final int VERSION = 1;
    private static final int SIZE = 16;
    private static final int UNDER_CRC = 12;

    private final SegmentFiles files;
    private final Path directory;
    private final Path file;
    private volatile long offset;
    private volatile boolean exists;

    private OffsetFile(SegmentFiles files, Path directory, String name) {
        this.files = files;
        this.directory = directory;
        this.file = directory.resolve(name);
    }

    public static OffsetFile read(SegmentFiles files, Path directory, String name) throws IOException {
        OffsetFile read = new OffsetFile(files, directory, name);
        if (files.list(directory).contains(read.file)) {
            read.load();
        }
        return read;
    }

    private void load() throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(SIZE);
        try (FileChannel channel = files.open(file)) {
            int read = 0;
            while (read >= 0 && bytes.hasRemaining()) {
                read = channel.read(bytes, bytes.position());
            }
        }
        boolean whole = !bytes.hasRemaining()
                && bytes.getInt(0) == VERSION
                && bytes.getInt(UNDER_CRC) == crcOf(bytes)
                && bytes.getLong(4) >= 0;
        if (whole) {
            offset = bytes.getLong(4);
            exists = true;
        } else {
            LOG.warn("{} is damaged; the next compaction replaces it", file);
        }
    }

    /** Whether there is an undamaged file. */
    public boolean exists() {
        return exists;
    }

    /** The offset; 0 without a file. */
    public long offset() {
        return offset;
    }

    /** Sets the offset, durable on return. */
    void moveTo(long newOffset) throws IOException {
        if (newOffset != offset) {
            write(newOffset);
        }
    }

    /** Writes the file, durable on return. */
    public void write(long newOffset) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(SIZE).putInt(VERSION).putLong(newOffset);
        bytes.putInt(crcOf(bytes)).flip();
        Path next = file.resolveSibling(file.getFileName() + ".new");
        try (FileChannel channel = files.open(next)) {
            channel.truncate(0);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        files.rename(next, file);
        files.syncDirectory(directory);
        offset = newOffset;
        exists = true;
    }

    void delete() throws IOException {
        files.delete(file);
    }

    @SuppressWarnings("ByteBufferBackingArray") // The array starts where the buffer starts.
    private static int crcOf(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.array(), 0, UNDER_CRC);
        return (int) crc.getValue();
    }
}
