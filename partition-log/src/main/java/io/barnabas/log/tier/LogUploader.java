package io.barnabas.log.tier;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.PartitionReplica.Offsets;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.rules.ProducerEntry;
import io.barnabas.log.rules.SegmentFacts;
import io.barnabas.log.segment.BatchRegion;
import io.barnabas.log.segment.Pending;
import io.barnabas.log.segment.ScratchSegment;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.SweepRule;
import io.barnabas.log.tier.rules.TransferWindow;
import io.barnabas.log.tier.rules.UploadRule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Uploads the local records that follow the manifest's end or fill its holes, and lists them there. One thread uploads at a time. */
final class LogUploader {
    /** Uploads go on for about this long before the manifest is written, and other partitions get the thread. */
    static final long STEP_NS = TimeUnit.SECONDS.toNanos(2);

    private final LocalLog local;
    private final ManifestWriter writer;
    private final SegmentUploader uploader;
    private final TieredStorage node;
    private final TransferWindow window = new TransferWindow();

    /** The transactions that were open when the partition ended; empty until then. */
    private volatile List<AbortedTransaction> cutOff = List.of();

    /** The end of the records that earlier leaders of a deleted partition may have committed; otherwise 0. */
    private volatile long unconfirmedEnd;

    LogUploader(LocalLog local, ManifestWriter writer, SegmentUploader uploader, TieredStorage node) {
        this.local = local;
        this.writer = writer;
        this.uploader = uploader;
        this.node = node;
    }

    /** Returns the offset below which no remote segment is merged any more: the base of the local one that is uploaded next. */
    long finalTo(Manifest manifest) throws IOException {
        List<SegmentFacts> all = local.segments().facts();
        return all.get(indexOf(all, manifest.endOffset())).baseOffset();
    }

    /** Returns the local segments from an offset on, the first one without its records below; at least the open one. */
    List<SegmentFacts> pending(List<SegmentFacts> all, long offset) throws IOException {
        List<SegmentFacts> pending = new ArrayList<>(all.subList(indexOf(all, offset), all.size()));
        SegmentFacts first = pending.getFirst();
        if (first.baseOffset() < offset) {
            long bytes = offset < first.nextOffset() ? local.segments().bytesToSegmentEnd(offset) : 0;
            pending.set(
                    0, new SegmentFacts(offset, first.nextOffset(), bytes, first.newestMs(), first.firstAppendMs()));
        }
        return pending;
    }

    /** The index of the segment that holds an offset; that of the open one for its end. */
    private static int indexOf(List<SegmentFacts> segments, long offset) {
        int index = 0;
        while (index + 1 < segments.size() && segments.get(index).nextOffset() <= offset) {
            index++;
        }
        return index;
    }

    /**
     * Lets the uploads of a deleted partition include all records that may have been acknowledged. Open transactions count as
     * aborted: no consumer has seen their records.
     */
    void includeRest() {
        cutOff = local.producers().stream()
                .filter(ProducerEntry::isInTransaction)
                .map(open -> new AbortedTransaction(open.producerId(), open.transactionStart(), Long.MAX_VALUE))
                .toList();
        long committed = local.maxCommittedOffset();
        unconfirmedEnd = committed > local.offsets().highWatermark() ? committed : 0;
    }

    /** Returns the offsets that are to be uploaded now; empty when none are. */
    Optional<OffsetRange> due(Manifest manifest, long intervalMs) throws IOException {
        return dueAfter(manifest, local.config().tiering().isUrgent() ? 0 : intervalMs);
    }

    private Optional<OffsetRange> dueAfter(Manifest manifest, long intervalMs) throws IOException {
        Offsets offsets = local.offsets();
        long end = manifest.endOffset();
        long stable = Math.max(unconfirmedEnd, cutOff.isEmpty() ? offsets.lastStableOffset() : offsets.highWatermark());
        LogConfig.Tiering tiering = local.config().tiering();
        if (!tiering.uploads() || tiering.needsRepair() || stable <= end || end < offsets.localStartOffset()) {
            return Optional.empty();
        }
        List<SegmentFacts> all = local.segments().facts();
        int index = indexOf(all, end);
        SegmentFacts segment = all.get(index);
        UploadRule.Tail tail = new UploadRule.Tail(
                Math.max(segment.baseOffset(), Math.max(offsets.localStartOffset(), manifest.cleanedTo())),
                Math.min(segment.nextOffset(), stable),
                local.segments().bytesToSegmentEnd(end),
                index + 1 < all.size() && segment.nextOffset() <= stable);
        return UploadRule.next(manifest, tail, intervalMs, node.nowMs());
    }

    /** Uploads what is due for a while, and lists it in the manifest. Returns whether anything was uploaded. */
    boolean upload(long intervalMs) throws IOException {
        Manifest before = writer.claimed();
        List<StoredPartition.Indexed> uploaded = new ArrayList<>();
        try {
            send(before, intervalMs, uploaded::add);
        } finally {
            // Also after a failure: with a store that fails now and then, no step might end without one.
            list(before, uploaded);
        }
        return !uploaded.isEmpty();
    }

    /** Sends the segments of a backlog at the same time. A part of an open segment waits for the others, and so gets larger. */
    private void send(Manifest before, long intervalMs, Consumer<StoredPartition.Indexed> uploaded) throws IOException {
        long begunNs = System.nanoTime();
        StoreCalls<SegmentUploader.Prepared, StoredPartition.Indexed> calls =
                new StoreCalls<>(window, LogUploader::sendAndClose);
        try {
            Manifest draft = before;
            do {
                Optional<SegmentUploader.Prepared> next = calls.hasRoom()
                        ? prepareNext(draft, calls.isEmpty() ? due(draft, intervalMs) : dueAfter(draft, Long.MAX_VALUE))
                        : Optional.empty();
                if (next.isPresent()) {
                    calls.start(next.get());
                    RemoteSegment segment = next.get().segment();
                    draft = draft.with(segment, List.of());
                    node.uploading().used(segment.recordBytes());
                } else if (calls.isEmpty()) {
                    return;
                } else {
                    uploaded.accept(calls.take());
                }
            } while (System.nanoTime() - begunNs < STEP_NS);
        } finally {
            calls.takeAll(uploaded);
        }
    }

    private Optional<SegmentUploader.Prepared> prepareNext(Manifest manifest, Optional<OffsetRange> due)
            throws IOException {
        if (due.isEmpty()) {
            return Optional.empty();
        }
        OffsetRange range = canMerge(manifest, due.get().from())
                ? due.get()
                : new OffsetRange(manifest.endOffset(), due.get().to());
        return prepare(range);
    }

    /** Whether the segments from an offset on may be replaced by the local records. */
    private boolean canMerge(Manifest manifest, long fromOffset) throws IOException {
        long listed = manifest.from(fromOffset).stream()
                .mapToLong(RemoteSegment::recordBytes)
                .sum();
        // A compaction that was cut off has left remote segments that are smaller than their local records. A log that
        // was salvaged has fewer records than they, and must not take their place.
        return local.segments().bytesToSegmentEnd(fromOffset) <= window.bytes()
                && local.bytesBetween(fromOffset, manifest.endOffset()) >= listed;
    }

    private Optional<StoredPartition.Indexed> upload(OffsetRange range) throws IOException {
        Optional<SegmentUploader.Prepared> prepared = prepare(range);
        if (prepared.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(StoreCalls.map(List.of(prepared.get()), window, LogUploader::sendAndClose)
                .getFirst());
    }

    /** The caller passes the result to {@link #sendAndClose}. */
    private Optional<SegmentUploader.Prepared> prepare(OffsetRange range) throws IOException {
        BatchRegion batches = local.segments().region(range.from(), range.to(), window.bytes());
        SegmentUploader.Prepared prepared = null;
        try {
            List<AbortedTransaction> aborted = new ArrayList<>(local.aborted(range.from(), range.to()));
            aborted.addAll(cutOff);
            // A trim may have taken aborted transactions with it.
            if (batches.sizeInBytes() > 0 && local.offsets().localStartOffset() <= range.from()) {
                prepared = uploader.prepare(range.from(), batches, aborted);
            }
            return Optional.ofNullable(prepared);
        } finally {
            if (prepared == null) {
                batches.close();
            }
        }
    }

    private static StoredPartition.Indexed sendAndClose(SegmentUploader.Prepared prepared) throws IOException {
        try (BatchRegion _ = prepared.batches()) {
            return prepared.send();
        }
    }

    /** Returns the first offsets that the store has lost and the local log has; empty when there are none. */
    Optional<OffsetRange> localHole(Manifest manifest) {
        return SweepRule.localHole(manifest, local.rangeOf(manifest));
    }

    /** Uploads one segment into the first {@link #localHole}. Returns whether there was one. */
    boolean refill() throws IOException {
        Manifest before = writer.claimed();
        Optional<OffsetRange> hole = localHole(before);
        if (hole.isEmpty()) {
            return false;
        }
        long from = hole.get().from();
        // Where the log has a gap, the next batch may end beyond the hole.
        long to = local.bytesBetween(from, hole.get().to()) > 0
                ? hole.get().to()
                : local.offsets().highWatermark();
        StoredPartition.Indexed uploaded = upload(new OffsetRange(from, to))
                .orElseThrow(() -> new IOException("the local log no longer has " + hole.get()));
        try {
            RemoteSegment part = uploaded.segment().within(from, hole.get().to());
            node.uploading().used(part.recordBytes());
            writer.update(newest -> part.toOffset() > newest.startOffset()
                            && part.toOffset() <= newest.endOffset()
                            && newest.between(from, part.toOffset()).isEmpty()
                    ? newest.with(part, uploaded.index().epochs())
                    : newest);
        } finally {
            uploader.settled(uploaded);
        }
        return true;
    }

    /** Uploads batches without records from the manifest's end up to an offset. They continue the last uploaded epoch. */
    void uploadGapTo(long offset) throws IOException {
        Manifest before = writer.claimed();
        int epoch = Math.max(0, before.epochOf(before.endOffset()));
        try (ScratchSegment file = node.scratch(local)) {
            for (Pending batch : Pending.gap(before.endOffset(), offset, epoch)) {
                file.append(batch.header().withoutRecords());
            }
            list(before, List.of(uploader.upload(before.endOffset(), file.region(), List.of())));
        }
    }

    /** Uploads the log up to the last stable segment that is one batch without records, as a salvage leaves for a lost one. */
    void uploadThroughLostSegments() throws IOException {
        long stable = local.offsets().lastStableOffset();
        long end = local.segments().facts().stream()
                .filter(segment -> segment.sizeInBytes() == BatchHeader.SIZE && segment.nextOffset() <= stable)
                .mapToLong(SegmentFacts::nextOffset)
                .reduce(0, Math::max);
        for (Manifest before = writer.claimed(); before.endOffset() < end; before = writer.claimed()) {
            OffsetRange rest = new OffsetRange(before.endOffset(), end);
            list(
                    before,
                    List.of(upload(rest).orElseThrow(() -> new IOException("the local log no longer has " + rest))));
        }
    }

    private void list(Manifest before, List<StoredPartition.Indexed> uploaded) throws IOException {
        try {
            if (!uploaded.isEmpty()) {
                writer.update(newest -> newest.endOffset() < before.endOffset() ? newest : plus(newest, uploaded));
            }
        } finally {
            uploaded.forEach(uploader::settled);
        }
    }

    private static Manifest plus(Manifest manifest, List<StoredPartition.Indexed> uploaded) {
        Manifest longer = manifest;
        for (StoredPartition.Indexed one : uploaded) {
            // The log start may have passed the segment meanwhile. One that follows a failed upload is left to the
            // sweeper.
            if (one.segment().toOffset() > longer.endOffset() && one.segment().fromOffset() <= longer.endOffset()) {
                longer = longer.with(one.segment(), one.index().epochs());
            }
        }
        return longer;
    }
}
