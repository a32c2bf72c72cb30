package io.barnabas.log.tier;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.segment.Compactable;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteIndex;
import io.barnabas.log.tier.rules.RemoteSegment;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the batches of a manifest's segments in order, a chunk at a time and past the cache. For one thread; blocks. */
public final class RemoteBatches implements Compactable.Reader {
    private final StoredPartition stored;
    private final Manifest manifest;
    private long nextOffset;
    private StoredPartition.@Nullable Indexed last;
    private List<AbortedTransaction> aborted = List.of();

    /** Creates a reader that begins at the log start offset. */
    public RemoteBatches(StoredPartition stored, Manifest manifest) {
        this.stored = stored;
        this.manifest = manifest;
        this.nextOffset = manifest.startOffset();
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
        for (RemoteSegment segment : manifest.from(nextOffset)) {
            long from = Math.max(nextOffset, segment.fromOffset());
            if (from >= upperOffset) {
                break;
            }
            RemoteIndex index = indexOf(segment);
            Optional<RemoteIndex.Chunk> chunk = index.chunkAt(from);
            if (chunk.isPresent()) {
                ByteArrayOutputStream bytes =
                        StoredPartition.bufferFor(chunk.get().sizeInBytes());
                stored.read(segment, chunk.get(), bytes);
                ByteBuffer batches = between(ByteBuffer.wrap(bytes.toByteArray()), segment, from, upperOffset);
                if (batches.hasRemaining()) {
                    aborted = index.abortedWithin(from, nextOffset);
                    return batches;
                }
            }
        }
        return ByteBuffer.allocate(0);
    }

    private RemoteIndex indexOf(RemoteSegment segment) throws IOException {
        if (last == null || !last.segment().equals(segment)) {
            last = new StoredPartition.Indexed(segment, stored.index(segment));
        }
        return last.index();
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
