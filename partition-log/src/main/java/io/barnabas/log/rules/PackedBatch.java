package io.barnabas.log.rules;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;

/**
 * Writes a batch: a header like that of another batch, then records, which are compressed as they come. Records of magic 2
 * are the same bytes under every codec. Writing ends with {@link FullException} as soon as the batch is larger than it may
 * be.
 */
final class PackedBatch implements Pieces, AutoCloseable {

    /** A codec writes a few bytes as soon as it begins; the limit counts from then on. */
    private static final int SMALLEST_LIMIT = BatchHeader.SIZE + 64;

    private final CompressionType codec;
    private final int limit;
    private final Limited out;
    private final OutputStream packed;

    /**
     * @param like the batch whose header is copied
     * @param expectedBytes the probable size of the batch
     * @param limit the largest size of the batch
     */
    PackedBatch(ByteBuffer like, Compression compression, long expectedBytes, int limit) {
        this.codec = compression.type();
        this.limit = limit;
        int most = Math.max(limit, SMALLEST_LIMIT);
        this.out = new Limited(Math.clamp(expectedBytes, SMALLEST_LIMIT, most), most);
        out.write(like.slice(like.position(), BatchHeader.SIZE));
        this.packed = compression.wrapForOutput(out, BatchHeader.MAGIC);
    }

    /** The batch would be larger than its limit. */
    static final class FullException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private FullException() {
            super(null, null, false, false);
        }
    }

    /** A growing buffer with a limit. Once that is reached, what the codec still writes is lost. */
    private static final class Limited extends ByteBufferOutputStream {

        private final int limit;
        private boolean full;

        Limited(int initialBytes, int limit) {
            super(initialBytes);
            this.limit = limit;
        }

        @Override
        public void write(int b) {
            if (hasRoom(1)) {
                super.write(b);
            }
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            if (hasRoom(length)) {
                super.write(bytes, offset, length);
            }
        }

        private boolean hasRoom(int length) {
            if (full) {
                return false;
            }
            if (length > limit - position()) {
                full = true;
                throw new FullException();
            }
            if (length > remaining()) {
                ensureRemaining(Math.min(limit - position(), Math.max(length, position())));
            }
            return true;
        }
    }

    /** The codec that a {@code compression.type} names. */
    static CompressionType codec(String type) {
        return type.equals(LogConfig.Compression.UNCOMPRESSED) ? CompressionType.NONE : CompressionType.forName(type);
    }

    /** The codec that a topic asks for, with its level. */
    static Compression compression(LogConfig.Compression wanted) {
        CompressionType type = codec(wanted.type());
        return switch (type) {
            case GZIP -> Compression.gzip().level(wanted.gzipLevel()).build();
            case LZ4 -> Compression.lz4().level(wanted.lz4Level()).build();
            case ZSTD -> Compression.zstd().level(wanted.zstdLevel()).build();
            case NONE, SNAPPY -> Compression.of(type).build();
        };
    }

    @Override
    public void take(byte[] bytes, int offset, int length) {
        try {
            packed.write(bytes, offset, length);
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
    }

    /** Finishes the batch. Its size and codec are right then; all else in the header is as it was, the CRC too. */
    ByteBuffer finish() {
        try {
            packed.close();
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
        if (out.position() > limit) {
            throw new FullException();
        }
        ByteBuffer batch = out.buffer().flip();
        BatchHeader.writeSize(batch, 0, batch.remaining());
        BatchHeader.writeCodec(batch, 0, codec.id);
        return batch;
    }

    /** Frees the codec's memory, whether the batch was finished or not. */
    @Override
    public void close() {
        out.full = true;
        try {
            packed.close();
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
    }
}
