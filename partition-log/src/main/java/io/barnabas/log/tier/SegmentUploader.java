package io.barnabas.log.tier;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.segment.BatchRegion;
import io.barnabas.log.tier.rules.RemoteIndex;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.SegmentName;
import java.io.IOException;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Uploads the segments of one leader, and remembers which of them the manifest may not list yet. */
final class SegmentUploader {
    private final StoredPartition stored;
    private final int epoch;
    private final TieredStorage node;
    private final LocalLog local;
    private final AtomicLong lastMs = new AtomicLong();
    private final Set<SegmentName> unlisted = ConcurrentHashMap.newKeySet();

    SegmentUploader(StoredPartition stored, int epoch, TieredStorage node, LocalLog local) {
        this.stored = stored;
        this.epoch = epoch;
        this.node = node;
        this.local = local;
    }

    /**
     * Checks and uploads batches, at least one. The caller calls {@link #settled} once it has tried to list the segment.
     *
     * @param aborted the aborted transactions that may have records among the batches
     */
    StoredPartition.Indexed upload(long baseOffset, BatchRegion batches, Collection<AbortedTransaction> aborted)
            throws IOException {
        return prepare(baseOffset, batches, aborted).send();
    }

    /** As {@link #upload}, up to the transfer. The caller calls {@link Prepared#send}, which frees the temporary file. */
    Prepared prepare(long baseOffset, BatchRegion batches, Collection<AbortedTransaction> aborted) throws IOException {
        RemoteIndex.Builder builder = new RemoteIndex.Builder(aborted);
        UploadFilters filters = new UploadFilters(node, local, baseOffset);
        try {
            batches.scan(node.decompression(), (header, batch, maxTimestamp) -> {
                builder.add(header, batch, maxTimestamp);
                filters.add(header, batch);
            });
            RemoteIndex index = builder.build().with(filters.finish());
            return new Prepared(nameOf(baseOffset, index), batches, filters, index);
        } catch (IOException | RuntimeException e) {
            filters.close();
            throw e;
        }
    }

    /** Checked batches with their index and their name. */
    final class Prepared {
        private final SegmentName name;
        private final BatchRegion batches;
        private final UploadFilters filters;
        private final RemoteIndex index;

        private Prepared(SegmentName name, BatchRegion batches, UploadFilters filters, RemoteIndex index) {
            this.name = name;
            this.batches = batches;
            this.filters = filters;
            this.index = index;
        }

        BatchRegion batches() {
            return batches;
        }

        /** Returns the segment as the manifest will list it. */
        RemoteSegment segment() {
            return StoredPartition.indexed(name, batches.sizeInBytes(), RemoteCodec.encode(index).length, index)
                    .segment();
        }

        StoredPartition.Indexed send() throws IOException {
            unlisted.add(name);
            try (filters) {
                return stored.upload(name, batches, filters::shards, index);
            } catch (IOException | RuntimeException e) {
                unlisted.remove(name);
                throw e;
            }
        }
    }

    /** In a log that is being repaired, batches without records stand for lost ones. */
    private SegmentName nameOf(long baseOffset, RemoteIndex index) {
        long nextOffset = index.chunks().getLast().nextOffset();
        if (index.records() == 0 && local.config().tiering().needsRepair()) {
            return SegmentName.placeholder(baseOffset, nextOffset, epoch);
        }
        long nowMs = lastMs.updateAndGet(last -> Math.max(last + 1, node.nowMs()));
        return new SegmentName(baseOffset, nextOffset, epoch, nowMs);
    }

    void settled(StoredPartition.Indexed uploaded) {
        unlisted.remove(uploaded.segment().name());
    }

    /** The objects that are on their way into the manifest, and must not be taken for garbage. */
    Set<SegmentName> unlisted() {
        return Set.copyOf(unlisted);
    }
}
