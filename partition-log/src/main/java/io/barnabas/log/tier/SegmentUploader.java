package io.barnabas.log.tier;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.segment.BatchRegion;
import io.barnabas.log.tier.rules.RemoteIndex;
import io.barnabas.log.tier.rules.SegmentName;
import java.io.IOException;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Uploads the segments of one leader, and remembers which of them the manifest may not list yet. */
final class SegmentUploader {
    private final StoredPartition stored;
    private final int epoch;
    private final TieredStorage node;
    private final BooleanSupplier hasKeyFilters;
    private final AtomicLong lastMs = new AtomicLong();
    private final Set<SegmentName> unlisted = ConcurrentHashMap.newKeySet();

    SegmentUploader(StoredPartition stored, int epoch, TieredStorage node, BooleanSupplier hasKeyFilters) {
        this.stored = stored;
        this.epoch = epoch;
        this.node = node;
        this.hasKeyFilters = hasKeyFilters;
    }

    /**
     * Checks and uploads batches, at least one. The caller calls {@link #settled} once it has tried to list the segment.
     *
     * @param aborted the aborted transactions that may have records among the batches
     */
    StoredPartition.Indexed upload(long baseOffset, BatchRegion batches, Collection<AbortedTransaction> aborted)
            throws IOException {
        RemoteIndex.Builder builder = new RemoteIndex.Builder(aborted);
        try (UploadFilters filters = new UploadFilters(node, baseOffset, hasKeyFilters.getAsBoolean())) {
            batches.scan(node.decompression(), (header, batch, maxTimestamp) -> {
                builder.add(header, batch, maxTimestamp);
                filters.add(header, batch);
            });
            return upload(baseOffset, batches, filters, builder.build().with(filters.finish()));
        }
    }

    private StoredPartition.Indexed upload(
            long baseOffset, BatchRegion batches, UploadFilters filters, RemoteIndex index) throws IOException {
        long nowMs = lastMs.updateAndGet(last -> Math.max(last + 1, node.nowMs()));
        SegmentName name = new SegmentName(baseOffset, index.chunks().getLast().nextOffset(), epoch, nowMs);
        unlisted.add(name);
        try {
            return stored.upload(name, batches, filters::shards, index);
        } catch (IOException | RuntimeException e) {
            unlisted.remove(name);
            throw e;
        }
    }

    void settled(StoredPartition.Indexed uploaded) {
        unlisted.remove(uploaded.segment().name());
    }

    /** The objects that are on their way into the manifest, and must not be taken for garbage. */
    Set<SegmentName> unlisted() {
        return Set.copyOf(unlisted);
    }
}
