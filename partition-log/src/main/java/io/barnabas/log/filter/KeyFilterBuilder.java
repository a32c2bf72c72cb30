package io.barnabas.log.filter;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.proto.StoredKeyFilter;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import java.io.ByteArrayOutputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.datasketches.filters.xorfilter.XorFilterBuilder;

/** Builds one {@link KeyFilter} of the keys and headers of consecutive batches, within about 12 MB of heap. For one thread. */
public final class KeyFilterBuilder {
    /** The filter ends with the batch that brings it to this many terms. */
    private static final int FULL_TERMS = 1 << 18;

    /** A batch that would exceed this many terms is not filtered. */
    private static final int MAX_TERMS = 2 * FULL_TERMS;

    private static final int TERMS_PER_SHARD = 2048;

    /** Fixed, so that the same records always give the same bytes. */
    private static final long SEED = 1;

    private final int blockBytes;
    private final DecompressionBudget decompression;
    private final StoredKeyFilter.Builder header;
    private final TermHash hash = new TermHash();
    private long[] items = new long[1024];
    private int count;
    private long blockStart;
    private long nextOffset;
    private long bytesInBlock;

    /** A filter's header, and the bytes of all its shards. */
    public record Built(KeyFilter filter, byte[] shards) {}

    /** @param blockBytes a block ends with the batch that makes it this large */
    public KeyFilterBuilder(long fromOffset, int blockBytes, DecompressionBudget decompression) {
        this.blockBytes = blockBytes;
        this.decompression = decompression;
        this.header = StoredKeyFilter.newBuilder().setVersion(KeyFilter.VERSION).setFromOffset(fromOffset);
        this.blockStart = fromOffset;
        this.nextOffset = fromOffset;
    }

    /** Whether no batch may be added any more. */
    public boolean isFull() {
        return count >= FULL_TERMS || header.getBlockOffsetsCount() == KeyFilter.MAX_BLOCKS;
    }

    /** Adds the next batch, which ends above the offsets so far. If its records cannot be read, its block matches every search. */
    public void add(BatchHeader batch, ByteBuffer bytes) throws InterruptedIOException {
        if (!batch.isControl() && batch.recordCount() > 0 && !addTerms(batch, bytes)) {
            header.setIncompleteBlocks(header.getIncompleteBlocks() | (1L << header.getBlockOffsetsCount()));
        }
        nextOffset = batch.nextOffset();
        bytesInBlock += batch.sizeInBytes();
        if (bytesInBlock >= blockBytes) {
            endBlock();
        }
    }

    private boolean addTerms(BatchHeader batch, ByteBuffer bytes) throws InterruptedIOException {
        try {
            return decompression.read(bytes, batch, this::addTerms);
        } catch (UnreadableRecordsException e) {
            return false;
        }
    }

    private boolean addTerms(RecordStream records) throws UnreadableRecordsException {
        while (records.next()) {
            if (records.key(hash.begin(TermHash.KEY_SEED)) >= 0 && !addTerm()) {
                return false;
            }
            for (int left = records.headers(); left > 0; left--) {
                records.headerKey(hash.begin(TermHash.HEADER_SEED));
                if (records.headerValue(hash.begin(hash.value())) >= 0 && !addTerm()) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Adds the term that was hashed last; returns false when there is no room for it. */
    private boolean addTerm() {
        if (count == MAX_TERMS) {
            return false;
        } else if (count == items.length) {
            items = Arrays.copyOf(items, 2 * count);
        }
        items[count++] = KeyFilter.item(hash.value(), header.getBlockOffsetsCount());
        return true;
    }

    private void endBlock() {
        header.addBlockOffsets(nextOffset - blockStart);
        blockStart = nextOffset;
        bytesInBlock = 0;
    }

    /** Returns the filter of the batches that were added, at least one. */
    public Built build() {
        if (bytesInBlock > 0) {
            endBlock();
        }
        XorFilterBuilder[] shards = new XorFilterBuilder[1 + count / TERMS_PER_SHARD];
        Arrays.setAll(shards, index -> new XorFilterBuilder(KeyFilter.FINGERPRINT_BITS, SEED));
        for (int i = 0; i < count; i++) {
            shards[KeyFilter.shardIndex(items[i], shards.length)].update(items[i]);
        }
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (XorFilterBuilder shard : shards) {
            byte[] bytes = shard.build().toByteArray();
            header.addShardBytes(bytes.length).addShardCrcs(KeyFilter.crcOf(ByteBuffer.wrap(bytes)));
            all.writeBytes(bytes);
        }
        return new Built(new KeyFilter(header.build()), all.toByteArray());
    }
}
