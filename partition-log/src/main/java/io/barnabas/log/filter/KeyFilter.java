package io.barnabas.log.filter;

import io.barnabas.log.proto.StoredKeyFilter;
import io.barnabas.log.rules.OffsetRange;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.apache.datasketches.filters.xorfilter.XorFilter;

/**
 * The header of a filter for consecutive blocks of a log. The filter's items are pairs of a {@linkplain TermHash term's hash}
 * and the number of a block that has the term. They are divided by the hash into shards of a few kilobytes, each an xor filter
 * of Apache DataSketches with its own checksum. A search therefore reads and checks one shard, and asks it about each block.
 * One block in 65,536 is a false positive.
 */
public record KeyFilter(StoredKeyFilter stored) {
    static final int VERSION = 1;
    static final int MAX_BLOCKS = 32;
    static final int FINGERPRINT_BITS = 16;

    /** A limit for the shards of a damaged header, far above what is ever written. */
    private static final int MAX_SHARD_BYTES = 2 << 20;

    /** The place of a shard among the bytes of all shards. */
    public record Shard(long position, int sizeInBytes, int crc) {
        /** Fails unless these are the shard's bytes. */
        void check(byte[] bytes) throws DamagedFilterException {
            if (crcOf(ByteBuffer.wrap(bytes)) != crc) {
                throw new DamagedFilterException("the checksum of a shard is wrong");
            }
        }
    }

    /** Returns a header that was read, unless it has another format or contradicts itself. */
    public static KeyFilter of(StoredKeyFilter stored) throws DamagedFilterException {
        boolean isValid = stored.getVersion() == VERSION
                && stored.getFromOffset() >= 0
                && stored.getBlockOffsetsCount() > 0
                && stored.getBlockOffsetsCount() <= MAX_BLOCKS
                && stored.getShardBytesCount() > 0
                && stored.getShardBytesCount() == stored.getShardCrcsCount();
        long end = stored.getFromOffset();
        for (int i = 0; i < stored.getBlockOffsetsCount(); i++) {
            end += stored.getBlockOffsets(i);
            isValid &= stored.getBlockOffsets(i) > 0 && end > 0;
        }
        for (int i = 0; i < stored.getShardBytesCount(); i++) {
            isValid &= stored.getShardBytes(i) > 0 && stored.getShardBytes(i) <= MAX_SHARD_BYTES;
        }
        if (!isValid) {
            throw new DamagedFilterException("its header is not in format " + VERSION);
        }
        return new KeyFilter(stored);
    }

    static long item(long hash, int block) {
        return (hash & -MAX_BLOCKS) | block;
    }

    /** Returns the shard of a hash, which is that of all its items. */
    static int shardIndex(long hash, int shards) {
        return (int) (((hash >>> 32) * shards) >>> 32);
    }

    static int crcOf(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    public long fromOffset() {
        return stored.getFromOffset();
    }

    /** The offset after the last block. */
    public long toOffset() {
        long end = fromOffset();
        for (int i = 0; i < stored.getBlockOffsetsCount(); i++) {
            end += stored.getBlockOffsets(i);
        }
        return end;
    }

    /** The size of all shards. */
    public long sizeInBytes() {
        return bytesBefore(stored.getShardBytesCount());
    }

    private long bytesBefore(int shard) {
        long bytes = 0;
        for (int i = 0; i < shard; i++) {
            bytes += stored.getShardBytes(i);
        }
        return bytes;
    }

    Shard shard(int index) {
        return new Shard(bytesBefore(index), stored.getShardBytes(index), stored.getShardCrcs(index));
    }

    /** Returns the shard that a search for a term needs. */
    public Shard shardOf(long hash) {
        return shard(shardIndex(hash, stored.getShardBytesCount()));
    }

    /**
     * Returns the part of some offsets that is in the newest block which may have a term. When no block may have it, the
     * result is the empty range down to which the term is excluded.
     *
     * @param shard the bytes of {@link #shardOf}
     * @param within ends above this filter's first offset, and not above its end
     */
    public OffsetRange lastCandidates(long hash, byte[] shard, OffsetRange within) throws DamagedFilterException {
        shardOf(hash).check(shard);
        long end = toOffset();
        try {
            XorFilter items = XorFilter.wrap(MemorySegment.ofArray(shard));
            for (int block = stored.getBlockOffsetsCount() - 1; block >= 0 && end > within.from(); block--) {
                long start = end - stored.getBlockOffsets(block);
                boolean isIncomplete = (stored.getIncompleteBlocks() & (1L << block)) != 0;
                if (start < within.to() && (isIncomplete || items.query(item(hash, block)))) {
                    return within.between(start, end);
                }
                end = start;
            }
        } catch (RuntimeException e) {
            throw new DamagedFilterException("a shard cannot be read: " + e);
        }
        return within.between(end, end);
    }
}
