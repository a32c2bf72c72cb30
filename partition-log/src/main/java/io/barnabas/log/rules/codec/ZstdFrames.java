package io.barnabas.log.rules.codec;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Reads the headers of the frames and blocks of zstd data (RFC 8878) without decompressing them. A frame announces a window,
 * up to 128 MB, which the library allocates outside the heap; only as much of it is ever touched as the frame decompresses to.
 */
final class ZstdFrames {

    private static final int MAGIC = 0xFD2FB528;
    private static final int SKIPPABLE = 0x184D2A50;
    private static final int SKIPPABLE_MASK = 0xFFFFFFF0;
    private static final int LARGEST_BLOCK = 128 << 10;
    private static final int[] DICTIONARY_ID_BYTES = {0, 1, 2, 4};

    private final ByteBuffer data;
    private long largest;

    private ZstdFrames(ByteBuffer data) {
        this.data = data;
    }

    /** The most memory that the windows of these frames take, one frame after the other. */
    static long window(ByteBuffer packed) throws UnreadableRecordsException {
        ZstdFrames frames = new ZstdFrames(packed.slice().order(ByteOrder.LITTLE_ENDIAN));
        while (frames.data.hasRemaining()) {
            frames.frame();
        }
        return frames.largest;
    }

    private void frame() throws UnreadableRecordsException {
        need(Integer.BYTES);
        int magic = data.getInt();
        if ((magic & SKIPPABLE_MASK) == SKIPPABLE) {
            need(Integer.BYTES);
            skip(Integer.toUnsignedLong(data.getInt()));
            return;
        }
        if (magic != MAGIC) {
            throw UnreadableRecordsException.broken("they are not a zstd frame");
        }
        need(1);
        int descriptor = data.get();
        boolean single = (descriptor & 0x20) != 0;
        long window = 0;
        if (!single) {
            need(1);
            int size = data.get() & 0xFF;
            long base = 1L << 10 + (size >> 3);
            window = base + base / 8 * (size & 7);
        }
        skip(DICTIONARY_ID_BYTES[descriptor & 3]);
        long content = contentSize(descriptor >> 6 & 3, single);
        long decompressed = blocks(single ? content : window);
        skip((descriptor & 4) != 0 ? Integer.BYTES : 0);
        largest = Math.max(largest, single ? decompressed : Math.min(window, decompressed));
    }

    private long contentSize(int flag, boolean single) throws UnreadableRecordsException {
        int bytes = flag == 0 ? single ? 1 : 0 : 1 << flag;
        need(bytes);
        return switch (bytes) {
            case 1 -> data.get() & 0xFF;
            case 2 -> (data.getShort() & 0xFFFF) + 256;
            case 4 -> Integer.toUnsignedLong(data.getInt());
            case 8 -> data.getLong();
            default -> 0;
        };
    }

    /** The most bytes that the blocks of a frame can decompress to. */
    private long blocks(long window) throws UnreadableRecordsException {
        long most = window < 0 ? LARGEST_BLOCK : Math.min(window, LARGEST_BLOCK);
        long decompressed = 0;
        boolean last = false;
        while (!last) {
            need(3);
            int head = data.getShort() & 0xFFFF | (data.get() & 0xFF) << 16;
            last = (head & 1) != 0;
            int size = head >> 3;
            switch (head >> 1 & 3) {
                case 0 -> {
                    decompressed += size;
                    skip(size);
                }
                case 1 -> {
                    decompressed += size;
                    skip(1);
                }
                case 2 -> {
                    decompressed += most;
                    skip(size);
                }
                default -> throw UnreadableRecordsException.broken("a zstd block has an unknown type");
            }
        }
        return decompressed;
    }

    private void need(int bytes) throws UnreadableRecordsException {
        if (data.remaining() < bytes) {
            throw UnreadableRecordsException.broken("their zstd data is truncated");
        }
    }

    private void skip(long bytes) throws UnreadableRecordsException {
        if (data.remaining() < bytes) {
            throw UnreadableRecordsException.broken("their zstd data is truncated");
        }
        data.position(data.position() + (int) bytes);
    }
}
