package io.barnabas.net.broker.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultFileRegion;
import io.netty.channel.FileRegion;
import io.netty.handler.stream.ChunkedInput;
import io.netty.util.ReferenceCounted;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A part of a segment that is sent by sendfile. Releases the slice instead of closing the shared file. */
final class SliceRegion extends DefaultFileRegion {

    private final SliceRecords records;

    private SliceRegion(SliceRecords records, int bytes) {
        super(records.channel(), records.position(), bytes);
        this.records = records;
    }

    /** Adds the regions that send records: one for those in the file, one for those behind. The last releases the slice. */
    static void addTo(List<ReferenceCounted> pieces, SliceRecords records) {
        int inFile = records.bytesInFile();
        if (inFile > 0) {
            pieces.add(new SliceRegion(records, inFile));
        }
        if (inFile < records.sizeInBytes()) {
            pieces.add(new BufferedRegion(records, inFile));
        }
    }

    @Override
    protected void deallocate() {
        if (count() == records.sizeInBytes()) {
            records.release();
        }
    }

    /**
     * Replaces regions by pieces that are read as the client receives them, because bytes to encrypt cannot be sent by
     * sendfile. Stands before a {@link io.netty.handler.stream.ChunkedWriteHandler}.
     */
    @Sharable
    static final class InPieces extends ChannelOutboundHandlerAdapter {

        @Override
        public void write(ChannelHandlerContext channel, Object message, ChannelPromise promise) {
            Object sent = switch (message) {
                case SliceRegion region -> new Pieces(region, region.records, 0);
                case BufferedRegion region -> new Pieces(region, region.records(), (int) region.position());
                default -> message;
            };
            channel.write(sent, promise.unvoid());
        }
    }

    private static final class Pieces implements ChunkedInput<ByteBuf> {

        /** As much as four TLS records hold. */
        private static final int PIECE_BYTES = 64 << 10;

        private final FileRegion region;
        private final SliceRecords records;
        private final int from;
        private int done;

        /** @param from the bytes of the records before the region */
        Pieces(FileRegion region, SliceRecords records, int from) {
            this.region = region;
            this.records = records;
            this.from = from;
        }

        @Override
        public @Nullable ByteBuf readChunk(ByteBufAllocator allocator) throws IOException {
            if (isEndOfInput()) {
                return null;
            }
            int size = (int) Math.min(PIECE_BYTES, length() - done);
            ByteBuf piece = allocator.buffer(size);
            try {
                records.read(piece, from + done, size);
            } catch (IOException | RuntimeException e) {
                piece.release();
                throw e;
            }
            done += size;
            return piece;
        }

        @Deprecated
        @Override
        public @Nullable ByteBuf readChunk(ChannelHandlerContext channel) throws IOException {
            return readChunk(channel.alloc());
        }

        @Override
        public boolean isEndOfInput() {
            return done == length();
        }

        @Override
        public long length() {
            return region.count();
        }

        @Override
        public long progress() {
            return done;
        }

        @Override
        public void close() {
            region.release();
        }
    }
}
