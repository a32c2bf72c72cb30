package io.barnabas.net.broker.connection;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultFileRegion;
import io.netty.handler.stream.ChunkedInput;
import io.netty.handler.stream.ChunkedNioFile;
import java.io.IOException;

/** A part of a segment that is sent by sendfile. Releases the slice instead of closing the shared file. */
final class SliceRegion extends DefaultFileRegion {

    /** The size of the pieces for encrypted connections: as much as four TLS records hold. */
    private static final int PIECE_BYTES = 64 << 10;

    private final SliceRecords records;

    SliceRegion(SliceRecords records) {
        super(records.channel(), records.position(), records.sizeInBytes());
        this.records = records;
    }

    @Override
    protected void deallocate() {
        records.release();
    }

    /**
     * Returns the same bytes as pieces that are read as the client receives them, because bytes to encrypt cannot be sent by
     * sendfile.
     */
    private ChunkedInput<ByteBuf> inPieces() throws IOException {
        return new ChunkedNioFile(records.channel(), records.position(), records.sizeInBytes(), PIECE_BYTES) {
            @Override
            public void close() {
                release();
            }
        };
    }

    /**
     * Replaces regions by pieces on encrypted connections; stands before a {@link
     * io.netty.handler.stream.ChunkedWriteHandler}.
     */
    @Sharable
    static final class InPieces extends ChannelOutboundHandlerAdapter {
        @Override
        public void write(ChannelHandlerContext channel, Object message, ChannelPromise promise) throws Exception {
            channel.write(message instanceof SliceRegion region ? region.inPieces() : message, promise.unvoid());
        }
    }
}
