package io.barnabas.log.segment;

import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.BatchRules;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads the batches of a segment file one after the other, and goes on after damaged places where it can. No more of the
 * file is in memory than a window and one batch whose CRC is right.
 */
public final class SegmentWalk implements Closeable {

    private static final int WINDOW = 1 << 20;

    private final FileChannel channel;
    private final long size;
    private final ByteBuffer window = ByteBuffer.allocate(WINDOW).limit(0);
    private long windowStart;
    private long position;

    /** A part of the file: a batch, or bytes that are none. */
    public sealed interface Step {}

    /**
     * A batch.
     *
     * @param bytes the whole batch; empty when its CRC is wrong. Valid until the next step
     */
    public record Batch(BatchHeader header, long position, Optional<ByteBuffer> bytes) implements Step {

        /** The position after the batch. */
        public long end() {
            return position + header.sizeInBytes();
        }
    }

    /** Bytes that are no batch, up to the next good batch or the end of the file. */
    public record Unreadable(long position, long bytes, String fault, boolean toTheEnd) implements Step {}

    /** Opens a file for reading only. */
    public SegmentWalk(Path file) throws IOException {
        this(FileChannel.open(file, StandardOpenOption.READ));
    }

    /** @param channel closed with this */
    SegmentWalk(FileChannel channel) throws IOException {
        this.channel = channel;
        this.size = channel.size();
    }

    /** Continues at a {@link #position} that an earlier walk has reached. */
    public void seek(long reached) {
        position = reached;
    }

    /** Bytes of the file. */
    public long size() {
        return size;
    }

    /** The position that the walk has reached: at its end that of the file, without the space ahead of the log's end. */
    public long position() {
        return position;
    }

    /**
     * Returns the next step, or null at the end of the file.
     *
     * @param offset the offset below which no batch may begin
     */
    public @Nullable Step next(long offset) throws IOException {
        if (position >= size) {
            return null;
        }
        Optional<String> fault = faultAt(position);
        if (fault.isPresent()) {
            if (SpaceAhead.isAll(channel::read, position, size)) {
                return null;
            }
            return skip(offset, fault.get());
        }
        BatchHeader header = headerAt(position);
        boolean fits = crcOf(position, header.sizeInBytes()) == header.crc();
        long end = position + header.sizeInBytes();
        if (!fits && end < size && faultAt(end).isPresent()) {
            // The fault may be in the batch's length.
            return skip(offset, wrongCrc(header));
        }
        Batch batch = new Batch(
                header, position, fits ? Optional.of(read(position, header.sizeInBytes())) : Optional.empty());
        position = end;
        return batch;
    }

    /** The message for a batch whose CRC is wrong. */
    public static String wrongCrc(BatchHeader header) {
        return "the CRC of the batch at offset " + header.baseOffset() + " is wrong";
    }

    private Unreadable skip(long offset, String fault) throws IOException {
        long from = position;
        position = from + 1;
        while (position < size && !isGoodBatch(offset)) {
            position = Math.min(size, position + 1);
        }
        return new Unreadable(from, position - from, fault, position >= size);
    }

    private boolean isGoodBatch(long offset) throws IOException {
        if (size - position < BatchHeader.SIZE) {
            position = size;
            return false;
        }
        if (faultAt(position).isPresent()) {
            return false;
        }
        BatchHeader header = headerAt(position);
        return header.baseOffset() >= offset
                && header.partitionLeaderEpoch() >= 0
                && crcOf(position, header.sizeInBytes()) == header.crc();
    }

    private Optional<String> faultAt(long at) throws IOException {
        long left = size - at;
        if (left < BatchHeader.SIZE) {
            return Optional.of("only " + left + " bytes are left, too few for a batch header");
        }
        BatchHeader header = headerAt(at);
        if (header.magic() != BatchHeader.MAGIC) {
            return Optional.of("found a batch of format " + header.magic() + "; expected format 2");
        }
        if (header.sizeInBytes() < BatchHeader.SIZE || header.sizeInBytes() > left) {
            return Optional.of("a batch declares " + (header.sizeInBytes() & 0xFFFF_FFFFL) + " bytes, but only " + left
                    + " remain in the file");
        }
        boolean sound = header.baseOffset() >= 0
                && header.recordCount() >= 0
                && header.lastOffsetDelta() >= 0
                && header.recordCount() - 1 <= header.lastOffsetDelta()
                && header.nextOffset() >= 0;
        return sound
                ? Optional.empty()
                : Optional.of("a batch of " + header.recordCount() + " records at offset " + header.baseOffset()
                        + " spans offsets 0 to " + header.lastOffsetDelta());
    }

    private BatchHeader headerAt(long at) throws IOException {
        return BatchHeader.parse(view(at, BatchHeader.SIZE), 0);
    }

    private int crcOf(long at, int length) throws IOException {
        if (length <= WINDOW) {
            return BatchRules.crcOf(view(at, length), 0, length);
        }
        CRC32C crc = new CRC32C();
        long next = at + BatchHeader.ATTRIBUTES_AT;
        while (next < at + length) {
            int part = (int) Math.min(WINDOW, at + length - next);
            crc.update(view(next, part));
            next += part;
        }
        return (int) crc.getValue();
    }

    private ByteBuffer read(long at, int length) throws IOException {
        if (length <= WINDOW) {
            return view(at, length);
        }
        ByteBuffer bytes = ByteBuffer.allocate(length);
        fill(bytes, at);
        return bytes.flip();
    }

    /** Returns bytes of the file, at most a window, valid until the next call. */
    private ByteBuffer view(long at, int length) throws IOException {
        long from = at - windowStart;
        if (from < 0 || from + length > window.limit()) {
            window.clear().limit((int) Math.min(WINDOW, size - at));
            fill(window, at);
            window.flip();
            windowStart = at;
            from = 0;
        }
        return window.slice((int) from, length);
    }

    private void fill(ByteBuffer into, long at) throws IOException {
        int start = into.position();
        while (into.hasRemaining()) {
            int read = channel.read(into, at + into.position() - start);
            if (read < 0) {
                throw new IOException("the file became shorter while it was read");
            }
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
