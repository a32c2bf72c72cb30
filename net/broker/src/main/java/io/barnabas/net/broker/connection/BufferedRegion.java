package io.barnabas.net.broker.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.FileRegion;
import io.netty.util.AbstractReferenceCounted;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;

/**
 * The last records of a slice, which are not in their segment file yet. They are copied only when the socket takes them, so a
 * client that does not read holds no memory. Releases the slice.
 */
final class BufferedRegion extends AbstractReferenceCounted implements FileRegion {

    private final SliceRecords records;
    private final int from;
    private long transferred;

    /** @param from the bytes of the records before this region */
    BufferedRegion(SliceRecords records, int from) {
        this.records = records;
        this.from = from;
    }

    SliceRecords records() {
        return records;
    }

    @Override
    public long transferTo(WritableByteChannel socket, long done) throws IOException {
        int left = (int) (count() - done);
        ByteBuf bytes = ByteBufAllocator.DEFAULT.directBuffer(left);
        try {
            records.read(bytes, from + (int) done, left);
            int written = socket.write(bytes.nioBuffer());
            transferred += written;
            return written;
        } finally {
            bytes.release();
        }
    }

    @Override
    public long position() {
        return from;
    }

    @Override
    public long count() {
        return (long) records.sizeInBytes() - from;
    }

    @Override
    public long transferred() {
        return transferred;
    }

    @Deprecated
    @Override
    public long transfered() {
        return transferred;
    }

    @Override
    protected void deallocate() {
        records.release();
    }

    @Override
    public FileRegion retain() {
        return retain(1);
    }

    @Override
    public FileRegion retain(int increment) {
        super.retain(increment);
        return this;
    }

    @Override
    public FileRegion touch() {
        return this;
    }

    @Override
    public FileRegion touch(Object hint) {
        return this;
    }
}
