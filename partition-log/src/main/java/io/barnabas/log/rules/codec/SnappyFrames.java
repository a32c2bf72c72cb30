package io.barnabas.log.rules.codec;

import java.nio.ByteBuffer;

/**
 * Checks the blocks of snappy data without decompressing them. The library allocates as much as each block announces, so
 * that a wrong size would cost memory before it is found out.
 */
final class SnappyFrames {

    /** The head that snappy-java puts before its blocks: a name of eight bytes and two version numbers. */
    private static final long MAGIC = 0x82534E4150505900L;

    private static final int HEAD = 16;
    private static final int LONGEST_VARINT = 5;

    /** The most times its size that a block decompresses to: a copy of up to 64 bytes takes three. */
    private static final int LARGEST_RATIO = 22;

    private SnappyFrames() {}

    /**
     * The memory that the largest block takes, compressed and decompressed.
     *
     * @param packed from position to limit, blocks of snappy-java or one bare block; neither moves
     */
    static long memory(ByteBuffer packed) throws UnreadableRecordsException {
        int at = packed.position();
        int end = packed.limit();
        if (end - at < HEAD || packed.getLong(at) != MAGIC) {
            return memory(packed, at, end);
        }
        long largest = 0;
        for (at += HEAD; at < end; ) {
            int size = end - at < Integer.BYTES ? -1 : packed.getInt(at);
            at += Integer.BYTES;
            if (size < 0 || size > end - at) {
                throw UnreadableRecordsException.broken("their snappy blocks are truncated");
            }
            largest = Math.max(largest, memory(packed, at, at + size));
            at += size;
        }
        return largest;
    }

    /** The memory for one block, which the library reads into a buffer that it doubles until the block fits. */
    private static long memory(ByteBuffer packed, int from, int end) throws UnreadableRecordsException {
        long size = (long) end - from;
        long decompressed = decompressedSize(packed, from, end);
        if (decompressed > LARGEST_RATIO * size) {
            throw UnreadableRecordsException.broken("a snappy block is corrupt or declares a wrong size");
        }
        return 3 * size + decompressed;
    }

    /** The decompressed size that a block announces: a little-endian varint at its beginning. */
    private static long decompressedSize(ByteBuffer packed, int from, int end) {
        long size = 0;
        for (int i = 0; i < LONGEST_VARINT && from + i < end; i++) {
            byte part = packed.get(from + i);
            size |= (part & 0x7FL) << 7 * i;
            if (part >= 0) {
                return size;
            }
        }
        return Long.MAX_VALUE;
    }
}
