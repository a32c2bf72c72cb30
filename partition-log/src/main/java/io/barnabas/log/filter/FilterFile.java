package io.barnabas.log.filter;

import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.log.proto.FilterFileEntry;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.OffsetRange;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/**
 * The filters of one segment, in the order of their offsets. The file grows with the segment. It is never synced, since all
 * that is read from it is checked, and the segment has everything to build it again.
 *
 * <pre>
 *   length of the entry (4)   its CRC-32C (4)   FilterFileEntry of filter.proto   shards   ...
 * </pre>
 */
public record FilterFile(FileChannel channel) implements Closeable {
    private static final String SUFFIX = ".filter";
    private static final int FRAME = 2 * Integer.BYTES;

    /** Enough for the largest entry, so that one read gets it. */
    private static final int MAX_ENTRY_BYTES = 2048;

    /** A filter in the file. */
    public record Entry(KeyFilter filter, FilterFileEntry stored, long shardsPosition) {
        /** The position of the next entry. */
        public long end() {
            return shardsPosition + filter.sizeInBytes();
        }

        /** The position in the segment of the last batch that the filter describes. */
        public long lastBatchPosition() {
            return stored.getLastBatchPosition();
        }

        /** The position in the segment up to which the filter reaches. */
        public long segmentBytes() {
            return lastBatchPosition() + stored.getLastBatchBytes();
        }

        /**
         * Whether a batch is the last one that the filter describes. Two logs with the same leader epoch at an offset have had
         * the same records up to there, so the filter then holds for all its offsets.
         */
        public boolean endsWith(BatchHeader batch) {
            return batch.nextOffset() == filter.toOffset()
                    && batch.partitionLeaderEpoch() == stored.getLastBatchEpoch()
                    && batch.sizeInBytes() == stored.getLastBatchBytes()
                    && batch.crc() == stored.getLastBatchCrc();
        }
    }

    /** Returns the name of a segment file's filter file. */
    public static Path of(Path segment) {
        String name = segment.getFileName().toString();
        return segment.resolveSibling(name.substring(0, name.indexOf('.')) + SUFFIX);
    }

    public static boolean isFilter(Path file) {
        String name = file.getFileName().toString();
        return name.endsWith(SUFFIX) && name.matches("\\d{20}\\.\\w+");
    }

    /** Reads the entry at a position, without its shards. */
    public Entry entryAt(long position) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(MAX_ENTRY_BYTES);
        read(bytes, position);
        int length = bytes.getInt(0);
        if (length <= 0
                || length > bytes.position() - FRAME
                || KeyFilter.crcOf(bytes.slice(FRAME, length)) != bytes.getInt(Integer.BYTES)) {
            throw new DamagedFilterException("the checksum of the entry at byte " + position + " is wrong");
        }
        try {
            FilterFileEntry stored = FilterFileEntry.parseFrom(bytes.slice(FRAME, length));
            return new Entry(KeyFilter.of(stored.getFilter()), stored, position + FRAME + length);
        } catch (InvalidProtocolBufferException e) {
            throw new DamagedFilterException("the entry at byte " + position + " cannot be read");
        }
    }

    /** As {@link KeyFilter#lastCandidates}. */
    public OffsetRange lastCandidates(Entry entry, long hash, OffsetRange within) throws IOException {
        return entry.filter().lastCandidates(hash, bytesOf(entry, entry.filter().shardOf(hash)), within);
    }

    /** Checks all checksums of the file. */
    public void verify() throws IOException {
        for (long position = 0; position < channel.size(); ) {
            Entry entry = entryAt(position);
            for (int i = 0; i < entry.filter().stored().getShardBytesCount(); i++) {
                KeyFilter.Shard shard = entry.filter().shard(i);
                shard.check(bytesOf(entry, shard));
            }
            position = entry.end();
        }
    }

    private byte[] bytesOf(Entry entry, KeyFilter.Shard shard) throws IOException {
        byte[] bytes = new byte[shard.sizeInBytes()];
        read(ByteBuffer.wrap(bytes), entry.shardsPosition() + shard.position());
        return bytes;
    }

    /** Fills a buffer as far as the file goes. */
    private void read(ByteBuffer into, long position) throws IOException {
        int read = 0;
        while (read >= 0 && into.hasRemaining()) {
            read = channel.read(into, position + into.position());
        }
    }

    /** Writes a filter in place of all that the file has from a position on. */
    public Entry write(long position, KeyFilterBuilder.Built built, BatchHeader lastBatch, long lastBatchPosition)
            throws IOException {
        if (channel.size() < position) {
            throw new DamagedFilterException("its file ends before byte " + position);
        }
        FilterFileEntry stored = FilterFileEntry.newBuilder()
                .setFilter(built.filter().stored())
                .setLastBatchPosition(lastBatchPosition)
                .setLastBatchBytes(lastBatch.sizeInBytes())
                .setLastBatchEpoch(lastBatch.partitionLeaderEpoch())
                .setLastBatchCrc(lastBatch.crc())
                .build();
        byte[] message = stored.toByteArray();
        ByteBuffer bytes = ByteBuffer.allocate(FRAME + message.length + built.shards().length)
                .putInt(message.length)
                .putInt(KeyFilter.crcOf(ByteBuffer.wrap(message)))
                .put(message)
                .put(built.shards())
                .flip();
        channel.truncate(position);
        channel.position(position);
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
        return new Entry(built.filter(), stored, position + FRAME + message.length);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
