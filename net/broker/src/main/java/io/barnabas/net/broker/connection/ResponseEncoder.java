package io.barnabas.net.broker.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.util.ReferenceCounted;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.utils.internals.ByteUtils;

/** Encodes a response as pieces for the socket: buffers, and file regions for records that come from a segment. */
final class ResponseEncoder {

    /**
     * The longest records of a partition that are copied into the response. A file region costs two more system calls that
     * write to the socket, each of which may wake the client: for a few records that costs more than the copy.
     */
    static final int MAX_COPIED_SLICE_BYTES = 32 << 10;

    /** The most bytes of records that are copied into one response; they take memory until the client has received them. */
    static final int MAX_COPIED_BYTES = 256 << 10;

    private ResponseEncoder() {}

    /**
     * Returns the whole frame, length included. Each piece is released by writing it. When encoding fails, slices of the
     * body that were not reached are still held.
     */
    static List<ReferenceCounted> encode(
            ByteBufAllocator allocator, ApiKeys key, short version, int correlationId, ApiMessage body) {
        // An ApiVersions response has header version 0 in every version, since the client may not know newer ones yet.
        short headerVersion = key.responseHeaderVersion(version);
        ObjectSerializationCache cache = new ObjectSerializationCache();
        ResponseHeaderData header = new ResponseHeaderData().setCorrelationId(correlationId);
        long size = (long) Integer.BYTES + header.size(cache, headerVersion) + body.size(cache, version);
        Pieces pieces = new Pieces(allocator, size);
        try {
            pieces.writeInt(0);
            header.write(pieces, cache, headerVersion);
            body.write(pieces, cache, version);
            return pieces.finish();
        } catch (RuntimeException | Error e) {
            pieces.release();
            throw e;
        }
    }

    private static final class Pieces implements Writable {
        private final ByteBufAllocator allocator;
        private final List<ReferenceCounted> all = new ArrayList<>();
        private final ByteBuf first;
        /** The buffer that is being written, the last piece. */
        private ByteBuf current;

        private long length = -Integer.BYTES;
        private int copyRoom = MAX_COPIED_BYTES;

        /** @param size the size of the whole frame */
        Pieces(ByteBufAllocator allocator, long size) {
            this.allocator = allocator;
            this.first = size <= MAX_COPIED_SLICE_BYTES ? allocator.buffer((int) size) : allocator.buffer();
            this.current = first;
            all.add(first);
        }

        List<ReferenceCounted> finish() {
            length += current.readableBytes();
            first.setInt(0, Math.toIntExact(length));
            return all;
        }

        void release() {
            all.forEach(ReferenceCounted::release);
        }

        @Override
        public void writeRecords(BaseRecords records) {
            if (records instanceof SliceRecords sliced) {
                if (sliced.sizeInBytes() <= Math.min(copyRoom, MAX_COPIED_SLICE_BYTES)) {
                    copyRoom -= sliced.sizeInBytes();
                    sliced.copyTo(current);
                    return;
                }
                length += current.readableBytes() + sliced.sizeInBytes();
                SliceRegion.addTo(all, sliced);
                current = allocator.buffer();
                all.add(current);
            } else {
                Writable.super.writeRecords(records);
            }
        }

        @Override
        public void writeByte(byte value) {
            current.writeByte(value);
        }

        @Override
        public void writeShort(short value) {
            current.writeShort(value);
        }

        @Override
        public void writeInt(int value) {
            current.writeInt(value);
        }

        @Override
        public void writeLong(long value) {
            current.writeLong(value);
        }

        @Override
        public void writeDouble(double value) {
            current.writeDouble(value);
        }

        @Override
        public void writeByteArray(byte[] bytes) {
            current.writeBytes(bytes);
        }

        @Override
        public void writeByteBuffer(ByteBuffer buffer) {
            current.writeBytes(buffer.duplicate());
        }

        @Override
        public void writeUnsignedVarint(int value) {
            int rest = value;
            while ((rest & ~0x7F) != 0) {
                current.writeByte((rest & 0x7F) | 0x80);
                rest >>>= 7;
            }
            current.writeByte(rest);
        }

        @Override
        public void writeVarint(int value) {
            writeUnsignedVarint((value << 1) ^ (value >> 31));
        }

        @Override
        public void writeVarlong(long value) {
            ByteBuffer bytes = ByteBuffer.allocate(ByteUtils.sizeOfVarlong(value));
            ByteUtils.writeVarlong(value, bytes);
            current.writeBytes(bytes.flip());
        }
    }
}
