package io.barnabas.log.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** The real file system, whose reads can be made to hang. */
public final class BlockedReads extends ForwardingFiles {

    private volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);

    public BlockedReads() {
        super(SegmentFiles.direct());
    }

    public void block() {
        gate = new CompletableFuture<>();
    }

    public void unblock() {
        gate.complete(null);
    }

    @Override
    public FileChannel open(Path file) throws IOException {
        return new ForwardingChannel(super.open(file)) {
            @Override
            public int read(ByteBuffer into, long position) throws IOException {
                gate.join();
                return super.read(into, position);
            }

            @Override
            public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
                gate.join();
                return super.transferTo(position, count, target);
            }
        };
    }
}
