package io.barnabas.log.tier;

import io.barnabas.log.RemoteStorageConfig;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.rules.ProducerEntry;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteSegment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs a recovered log from the store, before its leader serves. The log may end early, have gaps where its files were
 * damaged, or have records that were never committed. The local part is deleted up to the last segment that differs from its
 * object, so those offsets are read from the store from then on. Local records of other leaders than the uploaded ones are
 * set aside first: the uploads may be those of a rival history. The repair can be interrupted and repeated.
 */
record LogRepair(
        StoredPartition stored,
        LocalLog local,
        LeadingGap gap,
        Sweeper sweeper,
        LogUploader uploader,
        ManifestWriter writer,
        LocalRetention retention,
        ReplicatedStart replicated) {
    private static final Logger LOG = LoggerFactory.getLogger(LogRepair.class);

    void run(RemoteStorageConfig config) throws IOException {
        gap.dropUploaded();
        listAllObjects(config);
        gap.uploadRest();
        // Where the store has lost objects, the local records are the best that is left.
        for (boolean hasHole = true; hasHole; ) {
            hasHole = uploader.refill();
        }
        Manifest manifest = writer.claimed();
        OffsetRange shared = local.rangeOf(manifest);
        long from = Math.max(shared.from(), manifest.startOffset());
        boolean hasForked = endsWithOtherBatch(manifest, from, shared.to());
        long to = hasForked || shared.to() < manifest.endOffset()
                ? manifest.endOffset()
                : endOfDifferences(manifest, from);
        if (to > shared.from()) {
            requireIntact(manifest, from, Math.min(to, shared.to()));
            if (hasForked) {
                local.setAside(from, to);
            } else if (shared.to() < to) {
                local.setAside(Math.max(shared.from(), shared.to()), to);
            }
            endTransactionsBelow(to);
            local.extendTo(to);
            deleteBelow(manifest, to);
        }
        replaceLostSegmentsByPlaceholders();
        // An object beyond the end of an outdated manifest must replace its placeholder before a reader skips that.
        listAllObjects(config);
        replicated.reportRepaired(
                manifest.startOffset(), Math.max(to, local.offsets().logEndOffset()));
    }

    /**
     * Whether the last local batch between two offsets differs from the uploaded one, unless that may be compacted. The epochs do
     * not show this if two copies of a single node's disk have run, because both elect leaders of the same epochs.
     */
    private boolean endsWithOtherBatch(Manifest manifest, long fromOffset, long toOffset) throws IOException {
        AtomicReference<BatchHeader> last = new AtomicReference<>();
        local.segments().scan(Math.max(fromOffset, manifest.cleanedTo()), toOffset, (batch, _) -> {
            if (batch.recordCount() > 0) {
                last.set(batch);
            }
        });
        BatchHeader own = last.get();
        if (own == null) {
            return false;
        }
        // After a trim inside the batch, no segment has its base offset.
        long offset = Math.max(own.baseOffset(), fromOffset);
        requireIntact(manifest, offset, offset + 1);
        RemoteBatches batches = new RemoteBatches(stored, manifest);
        batches.seek(offset);
        return Optional.of(batches.next(Long.MAX_VALUE))
                .filter(ByteBuffer::hasRemaining)
                .map(chunk -> BatchHeader.parse(chunk, 0))
                .filter(uploaded -> uploaded.recordCount() > 0 && uploaded.baseOffset() < own.nextOffset())
                .filter(uploaded -> uploaded.crc() != own.crc())
                .isPresent();
    }

    private void listAllObjects(RemoteStorageConfig config) throws IOException {
        for (boolean isComplete = false; !isComplete; ) {
            isComplete = sweeper.compare(config).isComplete();
        }
    }

    /** A gap that stayed in the local log would hide an object that returns, and be uploaded in its place. */
    private void replaceLostSegmentsByPlaceholders() throws IOException {
        if (local.config().tiering().uploads()) {
            uploader.uploadThroughLostSegments();
        }
        Manifest manifest = writer.claimed();
        long from = Math.max(local.offsets().localStartOffset(), manifest.startOffset());
        long stable = local.offsets().lastStableOffset();
        long to = manifest.from(from).stream()
                .filter(segment -> segment.isPlaceholder() && segment.toOffset() <= stable)
                .mapToLong(RemoteSegment::toOffset)
                .reduce(from, Math::max);
        if (to > from) {
            requireIntact(manifest, from, to);
            deleteBelow(manifest, to);
        }
    }

    private void requireIntact(Manifest manifest, long fromOffset, long toOffset) throws IOException {
        if (retention.check(manifest, fromOffset, toOffset) < toOffset) {
            throw new IOException("an object is damaged, and is uploaded again from the local log");
        }
    }

    private void deleteBelow(Manifest manifest, long offset) throws IOException {
        long from = Math.max(local.offsets().localStartOffset(), manifest.startOffset());
        for (RemoteSegment segment : manifest.between(from, offset)) {
            // A placeholder is no copy. Since it was written, the lost file or another replica may have returned.
            if (segment.isPlaceholder()) {
                local.setAside(Math.max(from, segment.fromOffset()), segment.toOffset());
            }
        }
        retention.deleteBelow(manifest, offset);
        LOG.warn("{}: the recovered log reads offsets below {} from the remote storage", local.name(), offset);
    }

    /**
     * Ends the transactions whose markers the log has lost, and whose records are all replaced by objects. Only ended
     * transactions are uploaded, and the objects say which were aborted, so these markers hide no record.
     */
    private void endTransactionsBelow(long offset) throws IOException {
        for (ProducerEntry producer : local.producers()) {
            if (producer.isInTransaction() && producer.lastOffset() < offset) {
                local.abort(producer);
            }
        }
    }

    /** Returns the end of the last segment whose local batches have another size than its object; 0 when there is none. */
    private long endOfDifferences(Manifest manifest, long fromOffset) throws IOException {
        for (RemoteSegment segment : manifest.from(fromOffset).reversed()) {
            long from = Math.max(fromOffset, segment.fromOffset());
            if (local.bytesBetween(from, segment.toOffset()) != segment.recordBytes()) {
                return segment.toOffset();
            }
        }
        return 0;
    }
}
