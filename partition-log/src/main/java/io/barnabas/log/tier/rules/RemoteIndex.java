package io.barnabas.log.tier.rules;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.filter.KeyFilter;
import io.barnabas.log.rules.BatchHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * The index at the end of a segment's object, with which the object can be read without any node or manifest.
 *
 * @param chunks the runs of batches that are downloaded at a time, in order; at least one
 * @param aborted the aborted transactions that have records in the segment, wherever their markers are
 * @param epochs the leader epochs of its batches
 * @param producers the last batch of each idempotent producer in it
 * @param records the number of its records
 * @param filters the headers of its key filters, in order; their shards are stored in that order before the index
 */
public record RemoteIndex(
        List<Chunk> chunks,
        List<AbortedTransaction> aborted,
        List<EpochStart> epochs,
        List<Producer> producers,
        long records,
        List<KeyFilter> filters) {
    /** A chunk ends with the batch that makes it this large. */
    public static final int CHUNK_BYTES = 4 << 20;

    /** Creates the index of a segment without key filters. */
    public RemoteIndex(
            List<Chunk> chunks,
            List<AbortedTransaction> aborted,
            List<EpochStart> epochs,
            List<Producer> producers,
            long records) {
        this(chunks, aborted, epochs, producers, records, List.of());
    }

    public RemoteIndex with(List<KeyFilter> keyFilters) {
        return new RemoteIndex(chunks, aborted, epochs, producers, records, keyFilters);
    }

    /** The size of the shards of all filters. */
    public long filterBytes() {
        return filters.stream().mapToLong(KeyFilter::sizeInBytes).sum();
    }

    /**
     * A run of whole batches.
     *
     * @param nextOffset the offset after its last record
     * @param maxTimestamp the largest timestamp of its records, -1 when there is none
     * @param crc CRC-32C of its bytes, which unlike that of a batch covers the offsets too
     */
    public record Chunk(long nextOffset, int position, int sizeInBytes, long maxTimestamp, int crc) {}

    /** The last batch of an idempotent producer. */
    public record Producer(long id, short epoch, int lastSequence, long lastOffset) {}

    /** Returns the chunk with the batch that holds or follows an offset; empty when the segment ends before. */
    public Optional<Chunk> chunkAt(long offset) {
        return chunks.stream().filter(chunk -> chunk.nextOffset() > offset).findFirst();
    }

    /** Returns the aborted transactions that may have records between two offsets. */
    public List<AbortedTransaction> abortedWithin(long fromOffset, long toOffset) {
        return aborted.stream()
                .filter(one -> one.lastOffset() >= fromOffset && one.firstOffset() < toOffset)
                .toList();
    }

    public long maxTimestamp() {
        return chunks.stream().mapToLong(Chunk::maxTimestamp).max().orElse(-1);
    }

    /** Builds the index of batches that are given in order. */
    public static final class Builder {
        private final AbortedLookup candidates;
        private final List<Chunk> chunks = new ArrayList<>();
        private final Set<AbortedTransaction> aborted = new LinkedHashSet<>();
        private final List<EpochStart> epochs = new ArrayList<>();
        private final Map<Long, Producer> producers = new TreeMap<>();
        private final CRC32C crc = new CRC32C();
        private long records;
        private long nextOffset;
        private int position;
        private int bytes;
        private long maxTimestamp = -1;

        /** @param candidates aborted transactions that may have records among the batches */
        public Builder(Collection<AbortedTransaction> candidates) {
            this.candidates = new AbortedLookup(candidates);
        }

        public void add(BatchHeader header, ByteBuffer batch, long largestTimestamp) {
            if (epochs.isEmpty()
                    || header.partitionLeaderEpoch() > epochs.getLast().epoch()) {
                epochs.add(new EpochStart(header.partitionLeaderEpoch(), header.baseOffset()));
            }
            if (header.isIdempotent() && !header.isControl()) {
                producers.put(
                        header.producerId(),
                        new Producer(
                                header.producerId(),
                                header.producerEpoch(),
                                header.lastSequence(),
                                header.lastOffset()));
            }
            candidates.of(header).ifPresent(aborted::add);
            crc.update(batch.duplicate());
            records += header.recordCount();
            nextOffset = header.nextOffset();
            maxTimestamp = Math.max(maxTimestamp, largestTimestamp);
            bytes += header.sizeInBytes();
            if (bytes >= CHUNK_BYTES) {
                endChunk();
            }
        }

        private void endChunk() {
            chunks.add(new Chunk(nextOffset, position, bytes, maxTimestamp, (int) crc.getValue()));
            position += bytes;
            bytes = 0;
            maxTimestamp = -1;
            crc.reset();
        }

        public RemoteIndex build() {
            if (bytes > 0) {
                endChunk();
            }
            return new RemoteIndex(
                    List.copyOf(chunks),
                    List.copyOf(aborted),
                    List.copyOf(epochs),
                    List.copyOf(producers.values()),
                    records);
        }
    }
}
