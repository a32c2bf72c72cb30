package io.barnabas.log;

import io.barnabas.log.rules.BatchHeader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.List;

/** A slice without batches, which holds no file. */
final class EmptySlice implements LogSlice {

    static final EmptySlice INSTANCE = new EmptySlice();

    private EmptySlice() {}

    @Override
    public void read(ByteBuffer into, int from) {
        // There is nothing to read.
    }

    @Override
    public FileChannel channel() {
        throw new IllegalStateException("an empty slice has no file");
    }

    @Override
    public long position() {
        return 0;
    }

    @Override
    public int sizeInBytes() {
        return 0;
    }

    @Override
    public List<BatchHeader> headers() {
        return List.of();
    }

    @Override
    public void release() {
        // There is nothing to give back.
    }
}
