package io.barnabas.log;

import io.barnabas.log.rules.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.List;

/**
 * A run of whole batches in one segment file, to be sent by sendfile. Holding a slice keeps the file readable even
 * when the segment is trimmed or the topic deleted meanwhile.
 */
public interface LogSlice {

    /** Returns a slice without batches and without a file. */
    static LogSlice empty() {
        return EmptySlice.INSTANCE;
    }

    /**
     * Fills a buffer with the slice's bytes.
     *
     * @param from the number of bytes to skip
     */
    void read(ByteBuffer into, int from) throws IOException;

    /** Returns all bytes of the slice in a new buffer. */
    default ByteBuffer bytes() throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(sizeInBytes());
        read(bytes, 0);
        return bytes.flip();
    }

    /** How many of the first bytes can be taken from the {@link #channel}. The others are in memory, and need {@link #read}. */
    default int bytesInFile() {
        return sizeInBytes();
    }

    /** The segment file, shared: read by position only and never close it. */
    FileChannel channel();

    /** The position in the file at which the slice begins. */
    long position();

    /** The slice's length in bytes; 0 when there is nothing to read. */
    int sizeInBytes();

    /**
     * The number of offsets from the one that was asked for to the slice's end. That is the number of records that a consumer
     * gets, unless compaction has left gaps or the slice has transaction markers.
     */
    default long offsetCount() {
        return 0;
    }

    /** Reads the headers of the slice's batches. */
    List<BatchHeader> headers() throws IOException;

    /** Gives the slice back; call exactly once. */
    void release();
}
