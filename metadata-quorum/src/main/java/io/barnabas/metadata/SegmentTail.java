package io.barnabas.metadata;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;

/**
 * The bytes after the last complete entry of the segment that Ratis writes to. A power loss leaves any part of an entry
 * that was being written, and that was never acknowledged. Ratis tolerates a partial entry only at the end of the file,
 * and since it fills the file with zeros ahead, the file never ends there. So the file is truncated before Ratis reads
 * it.
 *
 * <p>An entry in the file is its length as a varint, the entry, which begins with its term and index, and a CRC-32C of
 * both.
 */
final class SegmentTail {

    private static final int TERM_TAG = 1 << 3;
    private static final int INDEX_TAG = 2 << 3;
    private static final int CRC_BYTES = 4;

    private final ByteBuffer bytes;
    private final long next;

    /** @param next the index of the entry after the last complete one */
    private SegmentTail(ByteBuffer bytes, long next) {
        this.bytes = bytes;
        this.next = next;
    }

    /**
     * Truncates a file after its last complete entry, unless only zeros follow.
     *
     * @param from where the last complete entry ends
     * @param next the index of the entry that follows there
     * @return false when complete entries follow: then the broken entry was once written as a whole
     */
    static boolean cut(Path file, long from, long next) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            if (channel.size() <= from) {
                return true;
            }
            ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(channel.size() - from));
            while (bytes.hasRemaining() && channel.read(bytes, from + bytes.position()) >= 0) {
                // Until all is read.
            }
            SegmentTail tail = new SegmentTail(bytes.flip(), next);
            if (tail.isEmpty()) {
                return true;
            }
            if (tail.hasEntry()) {
                return false;
            }
            channel.truncate(from);
            channel.force(true);
            return true;
        }
    }

    private boolean isEmpty() {
        for (int at = 0; at < bytes.limit(); at++) {
            if (bytes.get(at) != 0) {
                return false;
            }
        }
        return true;
    }

    private boolean hasEntry() {
        for (int at = 0; at < bytes.limit(); at++) {
            if (bytes.get(at) != 0 && isEntry(at)) {
                return true;
            }
        }
        return false;
    }

    @SuppressWarnings("ByteBufferBackingArray") // The array starts where the buffer starts.
    private boolean isEntry(int at) {
        try {
            CodedInputStream in = CodedInputStream.newInstance(bytes.array(), at, bytes.limit() - at);
            int length = in.readRawVarint32();
            int end = at + in.getTotalBytesRead() + length;
            // The checksum comes last: otherwise it would be computed for every byte of a large entry.
            if (length <= 0
                    || end < at
                    || end > bytes.limit() - CRC_BYTES
                    || in.readTag() != TERM_TAG
                    || in.readUInt64() < 0
                    || in.readTag() != INDEX_TAG
                    || !isLater(in.readUInt64())) {
                return false;
            }
            CRC32C crc = new CRC32C();
            crc.update(bytes.array(), at, end - at);
            return (int) crc.getValue() == bytes.getInt(end);
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether an entry of that index may follow in the file: each entry before it takes some bytes. */
    private boolean isLater(long index) {
        return index >= next && index - next < bytes.limit();
    }
}
