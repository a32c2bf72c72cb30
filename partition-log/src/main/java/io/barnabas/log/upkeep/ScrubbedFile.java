package io.barnabas.log.upkeep;

import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * A file in a replica's directory that tells when the data was last checked. It is not synced: without it the
 * replica is only checked earlier than necessary.
 *
 * <pre>
 *   version (4)   milliseconds since 1970 (8)   CRC-32C of both (4)
 * </pre>
 */
public enum ScrubbedFile {
    /** The data was found undamaged. */
    SCRUBBED("scrubbed-at"),
    /** This node compared the replicas of the partition. */
    COMPARED("compared-at");

    private static final int VERSION = 1;
    private static final int SIZE = 16;
    private static final int UNDER_CRC = 12;

    private final String fileName;

    ScrubbedFile(String fileName) {
        this.fileName = fileName;
    }

    /** Reads the time; 0 when there is no file, or no valid one. */
    public long read(SegmentFiles files, Path directory) throws IOException {
        Path file = directory.resolve(fileName);
        if (!files.list(directory).contains(file)) {
            return 0;
        }
        ByteBuffer bytes = ByteBuffer.allocate(SIZE);
        try (FileChannel channel = files.open(file)) {
            int read = 0;
            while (read >= 0 && bytes.hasRemaining()) {
                read = channel.read(bytes, bytes.position());
            }
        }
        boolean whole = !bytes.hasRemaining() && bytes.getInt(0) == VERSION && bytes.getInt(UNDER_CRC) == crcOf(bytes);
        return whole ? Math.max(0, bytes.getLong(4)) : 0;
    }

    public void write(SegmentFiles files, Path directory, long scrubbedAtMs) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(SIZE).putInt(VERSION).putLong(scrubbedAtMs);
        bytes.putInt(crcOf(bytes)).flip();
        try (FileChannel channel = files.open(directory.resolve(fileName))) {
            while (bytes.hasRemaining()) {
                channel.write(bytes, bytes.position());
            }
        }
    }

    @SuppressWarnings("ByteBufferBackingArray") // The array starts where the buffer starts.
    private static int crcOf(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.array(), 0, UNDER_CRC);
        return (int) crc.getValue();
    }
}
