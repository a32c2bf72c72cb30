package io.barnabas.log.tier;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.LogSlice;
import io.barnabas.log.PartitionReplica.Offsets;
import io.barnabas.log.ReadOutcome;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.segment.DiskFault;
import io.barnabas.log.segment.ScratchSegment;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteIndex;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.SegmentName;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.common.IsolationLevel;

/** Reads a partition's remote segments through the node's caches. No method waits for the store. */
final class RemoteReader {
    /** The chunks that are downloaded ahead of a reader. */
    private static final int AHEAD = 4;

    /** The least that a chunk counts for in the cache, which so limits its open files too. */
    private static final int LEAST_WEIGHT = 1 << 20;

    /** An index takes about this many times its stored size on the heap. */
    private static final int INDEX_GROWTH = 4;

    private static final int INDEX_OVERHEAD = 512;
    private static final long RETRY_MS = 100;
    private static final long FAILURE_SHOWN_MS = 30_000;

    private final StoredPartition stored;
    private final ObjectChecks checks;
    private final TieredStorage node;
    private final LocalLog local;
    private volatile Optional<String> failure = Optional.empty();
    private volatile long failedMs;

    RemoteReader(StoredPartition stored, ObjectChecks checks, TieredStorage node, LocalLog local) {
        this.checks = checks;
        this.stored = stored;
        this.node = node;
        this.local = local;
    }

    /** A value, or the wait for it. */
    sealed interface Attempt<V> {
        record Ready<V>(V value) implements Attempt<V> {}

        /** @param progress completes when another attempt is worthwhile */
        record Waiting<V>(CompletableFuture<?> progress, String reason) implements Attempt<V> {}

        default <W> Attempt<W> then(Function<V, Attempt<W>> next) {
            return switch (this) {
                case Ready<V>(V value) -> next.apply(value);
                case Waiting<V>(CompletableFuture<?> progress, String reason) -> new Waiting<>(progress, reason);
            };
        }

        /** Returns a wait for something that gives no signal. */
        static <V> Attempt<V> later(String reason) {
            return new Waiting<>(
                    new CompletableFuture<Boolean>().completeOnTimeout(true, RETRY_MS, TimeUnit.MILLISECONDS), reason);
        }
    }

    /** A downloaded chunk. */
    record Located(RemoteSegment segment, RemoteIndex index, RemoteIndex.Chunk chunk, ScratchSegment file) {}

    private record Key(StoredPartition stored, SegmentName name, long position) {}

    static String missing(OffsetRange hole) {
        return hole + " are missing from remote storage";
    }

    /** Why a download has failed of late; empty when none has. */
    Optional<String> failure() {
        return TieredStorage.hasPassed(FAILURE_SHOWN_MS, failedMs, node.nowMs()) ? Optional.empty() : failure;
    }

    /** Finds the chunk with the batch that holds or follows an offset. */
    Attempt<Located> locate(Manifest manifest, long offset, boolean isAhead) {
        Optional<RemoteSegment> holder = manifest.segmentAt(offset);
        if (holder.isEmpty()) {
            return Attempt.later(manifest.holes().stream()
                    .filter(hole -> hole.to() > offset)
                    .findFirst()
                    .map(RemoteReader::missing)
                    .orElse("the manifest does not reach offset " + offset + " yet"));
        }
        RemoteSegment segment = holder.get();
        return index(segment, isAhead).then(index -> {
            RemoteIndex.Chunk chunk =
                    index.chunkAt(offset).orElse(index.chunks().getLast());
            return file(segment, chunk, isAhead)
                    .then(file -> new Attempt.Ready<>(new Located(segment, index, chunk, file)));
        });
    }

    Attempt<RemoteIndex> index(RemoteSegment segment, boolean isAhead) {
        Key key = key(segment, -1);
        long weight = (long) INDEX_GROWTH * segment.indexBytes() + INDEX_OVERHEAD;
        return attempt(segment, node.indexes().get(key, weight, isAhead, () -> stored.index(segment)));
    }

    Attempt<ScratchSegment> file(RemoteSegment segment, RemoteIndex.Chunk chunk, boolean isAhead) {
        long weight = Math.max(LEAST_WEIGHT, chunk.sizeInBytes());
        return attempt(
                segment,
                node.chunks().get(key(segment, chunk.position()), weight, isAhead, () -> download(segment, chunk)));
    }

    /** Returns the bytes of a key filter's shard at a position of the object. */
    Attempt<byte[]> shard(RemoteSegment segment, long position, int length, boolean isAhead) {
        Key key = key(segment, position);
        Attempt<byte[]> shard = attempt(
                segment,
                node.shards()
                        .get(key, length + INDEX_OVERHEAD, isAhead, () -> stored.shard(segment, position, length)));
        if (!isAhead && shard instanceof Attempt.Ready) {
            node.shards().usedUp(key);
        }
        return shard;
    }

    private Key key(RemoteSegment segment, long position) {
        return new Key(stored, segment.name(), position);
    }

    private ScratchSegment download(RemoteSegment segment, RemoteIndex.Chunk chunk) throws IOException {
        ScratchSegment file = node.scratch(local);
        try {
            BufferedOutputStream out = new BufferedOutputStream(file.output(), 128 << 10);
            stored.read(segment, chunk, out);
            out.flush();
            file.seal();
            return file;
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    private <V> Attempt<V> attempt(RemoteSegment segment, Optional<CompletableFuture<V>> download) {
        if (download.isEmpty()) {
            return Attempt.later("storage.cache.bytes is fully used by other readers");
        }
        CompletableFuture<V> result = download.get();
        return switch (result.state()) {
            case SUCCESS -> new Attempt.Ready<>(result.resultNow());
            case RUNNING, CANCELLED ->
                new Attempt.Waiting<>(result, "the download from remote storage is still in progress");
            case FAILED -> {
                String reason =
                        "a download from the remote storage failed: " + DiskFault.reasonOf(result.exceptionNow());
                failure = Optional.of(reason);
                failedMs = node.nowMs();
                checks.downloadFailed(List.of(segment), result.exceptionNow());
                yield Attempt.later(reason);
            }
        };
    }

    /** Lets the cache evict a chunk that its reader has passed. */
    void usedUp(RemoteSegment segment, RemoteIndex.Chunk chunk) {
        node.chunks().usedUp(key(segment, chunk.position()));
        if (chunk.nextOffset() >= segment.toOffset()) {
            usedUp(segment);
        }
    }

    /** Lets the cache evict the index of a segment that its reader has passed. */
    void usedUp(RemoteSegment segment) {
        node.indexes().usedUp(key(segment, -1));
    }

    /** Reads batches as {@link PartitionReplica#read} does, from the first of some offsets, which is below the local log. */
    ReadOutcome read(
            Manifest manifest,
            OffsetRange wanted,
            int maxBytes,
            boolean atLeastOne,
            IsolationLevel isolation,
            Offsets offsets) {
        long offset = wanted.from();
        Attempt<Located> attempt = locate(manifest, offset, false);
        readAhead(manifest, offset, Math.min(wanted.to(), offsets.localStartOffset()));
        if (!(attempt instanceof Attempt.Ready<Located>(Located at))) {
            return new ReadOutcome.Loading(offsets, ((Attempt.Waiting<Located>) attempt).reason());
        }
        try {
            long upper = Math.min(at.segment().toOffset(), at.chunk().nextOffset());
            if (upper < at.chunk().nextOffset() && at.file().spans(offset, upper)) {
                // An empty slice would look like a hole that compaction has left, and the consumer would skip it.
                String reason = at.segment().foreignBatchProblem(offset);
                failure = Optional.of(reason);
                failedMs = node.nowMs();
                checks.foundOverlap(new ObjectChecks.Overlap(at.segment(), offset));
                return new ReadOutcome.Loading(offsets, reason);
            }
            LogSlice slice = at.file().slice(offset, upper, maxBytes, atLeastOne);
            if (at.file().endsWith(slice)) {
                usedUp(at.segment(), at.chunk());
            }
            List<AbortedTransaction> aborted = isolation == IsolationLevel.READ_COMMITTED && slice.sizeInBytes() > 0
                    ? at.index().abortedWithin(offset, upper)
                    : List.of();
            return new ReadOutcome.Records(slice, offsets, aborted);
        } catch (IOException e) {
            // The chunk was evicted a moment ago, or its disk has failed.
            node.chunks().remove(key(at.segment(), at.chunk().position()));
            return new ReadOutcome.Loading(offsets, "a downloaded chunk cannot be read: " + DiskFault.reasonOf(e));
        }
    }

    /** Begins the downloads that a reader at an offset needs next. */
    private void readAhead(Manifest manifest, long offset, long endOffset) {
        int left = AHEAD + 1;
        for (RemoteSegment segment : manifest.from(offset)) {
            if (left <= 0 || segment.fromOffset() >= endOffset) {
                return;
            }
            if (index(segment, true) instanceof Attempt.Ready<RemoteIndex>(RemoteIndex index)) {
                for (RemoteIndex.Chunk chunk : index.chunks()) {
                    if (chunk.nextOffset() > offset && left-- > 0) {
                        file(segment, chunk, true);
                    }
                    if (chunk.nextOffset() >= endOffset) {
                        return;
                    }
                }
            } else {
                left -= Math.ceilDiv(segment.recordBytes(), RemoteIndex.CHUNK_BYTES);
            }
        }
    }
}
