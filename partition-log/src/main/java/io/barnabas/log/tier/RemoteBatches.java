package io.barnabas.log.tier;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.segment.Compactable;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteIndex;
import io.barnabas.log.tier.rules.RemoteSegment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Reads the batches of a manifest's segments in order, a chunk at a time and past the cache. For one thread; blocks. */
public final class RemoteBatches implements Compactable.Reader {
    private final StoredPartition stored;
    private final Manifest manifest;
    private final ChunkDownloads downloads;
    private long nextOffset;
    private List<AbortedTransaction> aborted = List.of();

    /** Creates a reader that begins at the log start offset. */
    public RemoteBatches(StoredPartition stored, Manifest manifest) {
        this(stored, manifest, new ChunkDownloads(stored, manifest));
    }

    /** Creates a reader that downloads as far ahead as a shared budget allows. It must be {@linkplain #release released}. */
    public RemoteBatches(StoredPartition stored, Manifest manifest, HeapBudget budget) {
        this(stored, manifest, new ChunkDownloads(stored, manifest, budget));
    }

    private RemoteBatches(StoredPartition stored, Manifest manifest, ChunkDownloads downloads) {
        this.stored = stored;
        this.manifest = manifest;
        this.downloads = downloads;
        this.nextOffset = manifest.startOffset();
    }

    /** Stops the downloads that are ahead, and gives their memory back. */
    public void release() {
        downloads.release();
    }

    @Override
    public void seek(long offset) {
        nextOffset = offset;
    }

    /** The offset from which the next call reads. */
    public long position() {
        return nextOffset;
    }

    /** The aborted transactions among the batches that were returned last. */
    public List<AbortedTransaction> aborted() {
        return aborted;
    }

    /** Passes over holes. After a failure the call may be repeated. */
    @Override
    public ByteBuffer next(long upperOffset) throws IOException {
        return next(upperOffset, 0);
    }

    /** Begins to download the batches at the {@link #position}, for the next call of {@link #next}, if their segment is small. */
    public void preload() {
        manifest.segmentAt(nextOffset)
                .filter(segment -> segment.recordBytes() <= RemoteIndex.CHUNK_BYTES / 4)
                .ifPresent(segment -> downloads.begin(segment, nextOffset));
    }

    /** As {@link #next(long)}, for a reader that goes on up to {@code aheadTo}: its next chunks are downloaded meanwhile. */
    public ByteBuffer next(long upperOffset, long aheadTo) throws IOException {
        for (RemoteSegment segment : manifest.from(nextOffset)) {
            long from = Math.max(nextOffset, segment.fromOffset());
            if (from >= upperOffset) {
                break;
            }
            ChunkDownloads.Download chunk = downloads.at(segment, from, aheadTo);
            ByteBuffer batches = between(chunk.bytes(), segment, from, upperOffset);
            if (batches.hasRemaining()) {
                aborted = chunk.index().abortedWithin(from, nextOffset);
                return batches;
            }
        }
        return ByteBuffer.allocate(0);
    }

    private ByteBuffer between(ByteBuffer chunk, RemoteSegment segment, long from, long upperOffset)
            throws IOException {
        long to = Math.min(upperOffset, segment.toOffset());
        int start = 0;
        int end = 0;
        while (end < chunk.limit()) {
            BatchHeader header = headerAt(chunk, end);
            if (header.nextOffset() > to) {
                if (start == end && header.baseOffset() < to && header.spans(segment.toOffset())) {
                    throw new IOException(segment.foreignBatchProblem(from));
                }
                break;
            }
            end += header.sizeInBytes();
            if (header.nextOffset() <= from) {
                start = end;
            } else {
                nextOffset = header.nextOffset();
            }
        }
        return chunk.slice(start, end - start);
    }

    private BatchHeader headerAt(ByteBuffer chunk, int position) throws IOException {
        int left = chunk.limit() - position;
        if (left >= BatchHeader.SIZE) {
            BatchHeader header = BatchHeader.parse(chunk, position);
            if (header.sizeInBytes() >= BatchHeader.SIZE && header.sizeInBytes() <= left) {
                return header;
            }
        }
        throw new IOException(
                "a segment in " + stored.directory() + " has a chunk that does not consist of whole batches");
    }
}
