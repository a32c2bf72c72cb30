package io.barnabas.log.segment;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.BatchRules;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * Whole batches in a file, with a channel that no log uses. An interrupt closes a channel for all its users, so code that
 * may be interrupted, such as an upload at its deadline, must not read a log's own.
 */
public record BatchRegion(Path path, FileChannel channel, long position, int sizeInBytes) implements Closeable {
    private static final int PIECE = 256 << 10;

    /** Is given each batch of a region. */
    public interface Visitor {
        /**
         * @param batch valid during the call
         * @param maxTimestamp the largest timestamp of its records, -1 when it has none
         */
        void visit(BatchHeader header, ByteBuffer batch, long maxTimestamp);
    }

    /**
     * Reads all batches.
     *
     * @throws CorruptLogException when a batch is damaged
     */
    public void scan(DecompressionBudget decompression, Visitor visitor) throws IOException {
        RecordTimes times = new RecordTimes(decompression);
        InputStream in = new BufferedInputStream(open(), PIECE);
        byte[] bytes = new byte[BatchHeader.SIZE];
        long nextOffset = 0;
        for (int at = 0; at < sizeInBytes; ) {
            in.readNBytes(bytes, 0, BatchHeader.SIZE);
            BatchHeader header = BatchHeader.parse(ByteBuffer.wrap(bytes), 0);
            Optional<String> fault = HeaderCursor.faultOf(header, sizeInBytes - at);
            if (fault.isPresent() || header.baseOffset() < nextOffset) {
                throw new CorruptLogException(path, position + at, fault.orElse("offsets go backwards"));
            }
            int size = header.sizeInBytes();
            bytes = size > bytes.length ? Arrays.copyOf(bytes, size) : bytes;
            in.readNBytes(bytes, BatchHeader.SIZE, size - BatchHeader.SIZE);
            ByteBuffer batch = ByteBuffer.wrap(bytes, 0, size);
            if (BatchRules.crcOf(batch, 0, size) != header.crc()) {
                throw new CorruptLogException(
                        path, position + at, "the CRC of the batch at offset " + header.baseOffset() + " is wrong");
            }
            visitor.visit(header, batch, times.largestTimestamp(header, batch));
            nextOffset = header.nextOffset();
            at += size;
        }
    }

    /** Returns the region's bytes; several streams may be read at once. */
    public InputStream open() {
        return new InputStream() {
            private int done;

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                if (done == sizeInBytes) {
                    return -1;
                }
                int wanted = Math.min(Math.min(length, PIECE), sizeInBytes - done);
                int read = channel.read(ByteBuffer.wrap(into, offset, wanted), position + done);
                if (read < 0) {
                    throw new CorruptLogException(path, position + done, "the file ends within a batch");
                }
                done += read;
                return read;
            }
        };
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
