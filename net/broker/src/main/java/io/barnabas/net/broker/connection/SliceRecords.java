package io.barnabas.net.broker.connection;

import io.barnabas.log.LogSlice;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordsSend;

/** Records of a fetch response that stay in their segment file until they are sent. */
public final class SliceRecords implements BaseRecords {

    private final LogSlice slice;
    private final int skippedBytes;
    private final int sizeInBytes;
    private final AtomicBoolean released = new AtomicBoolean();

    /** Takes ownership of the slice, which is released when the response is sent or dropped. */
    public SliceRecords(LogSlice slice) {
        this(slice, 0, slice.sizeInBytes());
    }

    /** Takes ownership of the slice, and sends only some of its batches. */
    public SliceRecords(LogSlice slice, int skippedBytes, int sizeInBytes) {
        this.slice = slice;
        this.skippedBytes = skippedBytes;
        this.sizeInBytes = sizeInBytes;
    }

    /** See {@link LogSlice#offsetCount}. */
    public long offsetCount() {
        return slice.offsetCount();
    }

    FileChannel channel() {
        return slice.channel();
    }

    long position() {
        return slice.position() + skippedBytes;
    }

    /** How many of the first bytes can be sent from the {@link #channel}. */
    int bytesInFile() {
        return Math.clamp(slice.bytesInFile() - skippedBytes, 0, sizeInBytes);
    }

    /** Appends some of the bytes to a buffer. */
    void read(ByteBuf into, int from, int length) throws IOException {
        into.ensureWritable(length);
        slice.read(into.nioBuffer(into.writerIndex(), length), skippedBytes + from);
        into.writerIndex(into.writerIndex() + length);
    }

    /** Releases the slice, whether sent or unsent. Calls after the first do nothing. */
    public void release() {
        if (released.compareAndSet(false, true)) {
            slice.release();
        }
    }

    /** Releases the slices that an unsent or partly sent response still holds; {@code body} may be null. */
    public static void releaseAll(ApiMessage body) {
        in(body).forEach(records -> {
            if (records instanceof SliceRecords sliced) {
                sliced.release();
            }
        });
    }

    /** Reads the records of a fetch response into memory, for a caller that is no client. */
    static void load(ApiMessage body) {
        if (body instanceof FetchResponseData fetched) {
            try {
                for (FetchResponseData.FetchableTopicResponse topic : fetched.responses()) {
                    for (FetchResponseData.PartitionData partition : topic.partitions()) {
                        if (partition.records() instanceof SliceRecords sliced) {
                            ByteBuffer bytes = ByteBuffer.allocate(sliced.sizeInBytes);
                            sliced.copyTo(Unpooled.wrappedBuffer(bytes).clear());
                            partition.setRecords(MemoryRecords.readableRecords(bytes));
                        }
                    }
                }
            } catch (UncheckedIOException e) {
                releaseAll(body);
                throw e;
            }
        }
    }

    /** Appends the records to a buffer, and releases the slice. */
    void copyTo(ByteBuf into) {
        try {
            read(into, 0, sizeInBytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            release();
        }
    }

    /** Returns the records in a response to Fetch or ShareFetch; none for other responses. */
    static Stream<BaseRecords> in(ApiMessage body) {
        return switch (body) {
            case FetchResponseData fetched ->
                fetched.responses().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(FetchResponseData.PartitionData::records);
            case ShareFetchResponseData fetched ->
                fetched.responses().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(ShareFetchResponseData.PartitionData::records);
            case null, default -> Stream.empty();
        };
    }

    @Override
    public int sizeInBytes() {
        return sizeInBytes;
    }

    @Override
    public RecordsSend<? extends BaseRecords> toSend() {
        throw new UnsupportedOperationException("sent by the response encoder as a file region");
    }
}
