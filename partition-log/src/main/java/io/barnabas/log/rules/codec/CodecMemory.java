package io.barnabas.log.rules.codec;

import java.nio.ByteBuffer;
import org.apache.kafka.common.record.internal.CompressionType;

/**
 * Estimates the memory that Kafka's streams take to decompress and to compress, on the heap and outside. The numbers come
 * from their sources: kafka-clients 4.4, zstd-jni 1.5, lz4-java 1.11, snappy-java 1.1.
 */
public final class CodecMemory {

    /** Memory that every codec takes: its own buffers, its reader's, and the state of gzip. */
    private static final int ANY = 96 << 10;

    /** Memory of zstd: its state, one compressed block, and the buffer through which the library reads. */
    private static final int ZSTD = 512 << 10;

    /** The position of the block size in an lz4 frame; 4 means 64 KB, each further one four times as much. */
    private static final int LZ4_BLOCK_SIZE_AT = 5;

    /**
     * Megabytes that zstd takes to compress at each level from 0: window, hash and chain tables as its default parameters
     * have them for data of unknown size.
     */
    private static final int[] ZSTD_LEVELS = {
        4, 2, 3, 4, 5, 6, 6, 9, 9, 17, 29, 29, 53, 37, 53, 69, 37, 57, 57, 89, 193, 385, 769
    };

    private CodecMemory() {}

    /**
     * The most memory that decompression takes at any moment. The frames are checked: data that is cut off is refused here.
     *
     * @param packed from position to limit; neither moves
     */
    public static long toDecompress(CompressionType codec, ByteBuffer packed) throws UnreadableRecordsException {
        return switch (codec) {
            case NONE -> 0;
            case GZIP -> ANY;
            case SNAPPY -> ANY + SnappyFrames.memory(packed);
            case LZ4 -> ANY + lz4Block(packed);
            case ZSTD -> ANY + ZSTD + ZstdFrames.window(packed);
        };
    }

    private static long lz4Block(ByteBuffer packed) {
        if (packed.remaining() <= LZ4_BLOCK_SIZE_AT) {
            return 0;
        }
        int size = packed.get(packed.position() + LZ4_BLOCK_SIZE_AT) >> 4 & 7;
        return size < 4 ? 0 : 64L << 10 + 2 * (size - 4);
    }

    /**
     * The memory that compression takes, without the result.
     *
     * @param zstdLevel {@code compression.zstd.level}
     */
    public static long toPack(CompressionType codec, int zstdLevel) {
        return switch (codec) {
            case NONE -> 0;
            case GZIP, SNAPPY -> 4 * ANY;
            case LZ4 -> 8 * ANY;
            case ZSTD -> (long) ZSTD_LEVELS[Math.clamp(zstdLevel, 0, ZSTD_LEVELS.length - 1)] << 20;
        };
    }
}
