package io.barnabas.net.feature.backup.read;

import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.tier.RemoteBatches;
import io.barnabas.log.tier.StoredPartition;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteIndex;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.copy.batch.CopiedBatches;
import io.barnabas.net.feature.copy.batch.RecordSource;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;

/**
 * The records that a store has of one partition, between offsets that are fixed when it is examined. The cluster that wrote
 * them may still run, and merge or compact their objects meanwhile. For one thread at a time.
 */
public final class PartitionBackup implements RecordSource {

    private final StoredPartition stored;
    private final ReadLimits limits;
    private final OptionalLong untilMs;
    private final TreeMap<Long, Gap> gaps = new TreeMap<>();
    private final long startOffset;
    private final long endOffset;
    private final long uploadedMs;
    private final boolean isCut;
    private final boolean isRebuilt;
    private final boolean usesUnlisted;
    private final List<String> archived;
    private Manifest manifest;

    /**
     * @param highWatermark an offset that the partition is known to have reached
     * @param hasEnded whether the cluster has stopped uploading the topic, as after its deletion
     */
    PartitionBackup(
            StoredPartition stored, ReadLimits limits, OptionalLong untilMs, long highWatermark, boolean hasEnded)
            throws IOException {
        this.stored = stored;
        this.limits = limits;
        this.untilMs = untilMs;
        CheckedManifest checked = CheckedManifest.of(stored, untilMs, limits);
        // A running cluster may have replaced objects between the reading of the manifest and the listing.
        for (int attempt = 1;
                attempt < CheckedManifest.ATTEMPTS && !checked.unreadable().isEmpty();
                attempt++) {
            checked = CheckedManifest.of(stored, untilMs, limits);
        }
        this.manifest = checked.manifest();
        this.startOffset = manifest.startOffset();
        this.uploadedMs = checked.uploadedMs();
        this.isRebuilt = checked.isLost();
        this.usesUnlisted = checked.usesUnlisted();
        this.archived = checked.archived();
        noteHoles(checked);
        long uploadedEnd = manifest.endOffset();
        boolean isEarlier = uploadedMs <= untilMs.orElse(Long.MAX_VALUE);
        long reached = isEarlier ? Math.max(highWatermark, manifest.stamp().highWatermark()) : highWatermark;
        OptionalLong cut = untilMs.isPresent() ? firstAfter(untilMs.getAsLong(), uploadedEnd) : OptionalLong.empty();
        this.isCut = cut.isPresent();
        this.endOffset = cut.orElse(uploadedEnd);
        gaps.tailMap(endOffset).clear();
        noteCompacted(startOffset, endOffset);
        if (isCut) {
            return;
        }
        if (isRebuilt) {
            lost(endOffset, reached, "the manifest is lost, and no object contains these records");
        } else if (hasEnded && !manifest.stamp().isFinal() && isEarlier) {
            gaps.put(
                    endOffset,
                    new Gap(endOffset, Gap.UNKNOWN, Gap.Kind.EXPECTED, "the topic ended without a final upload"));
        } else if (reached > endOffset) {
            gaps.put(endOffset, new Gap(endOffset, reached, Gap.Kind.EXPECTED, "not uploaded"));
        }
    }

    private void noteHoles(CheckedManifest checked) {
        if (checked.isLost()) {
            lost(
                    0,
                    startOffset,
                    "the manifest is lost, so it is unknown whether these records were deleted intentionally");
        }
        for (OffsetRange hole : manifest.holes()) {
            checked.unreadable()
                    .forEach((segment, reason) -> lost(
                            Math.max(segment.fromOffset(), hole.from()),
                            Math.min(segment.toOffset(), hole.to()),
                            reason));
            lost(hole.from(), hole.to(), "no object contains these records");
        }
        for (RemoteSegment segment : manifest.live()) {
            if (segment.isPlaceholder()) {
                long from = Math.max(segment.fromOffset(), startOffset);
                gaps.put(from, new Gap(from, segment.toOffset(), Gap.Kind.EXPECTED, "given up by a recovery"));
            }
        }
    }

    /** Notes the offsets that were compacted after the requested time, and whose earlier segments are no longer kept. */
    private void noteCompacted(long from, long to) throws IOException {
        if (untilMs.isEmpty()) {
            return;
        }
        List<RemoteSegment> parts = manifest.rewrittenAfter(untilMs.getAsLong()).stream()
                .map(segment -> segment.within(from, to))
                .filter(part -> part.fromOffset() < part.toOffset())
                .toList();
        List<Boolean> mayLack = ReadLimits.forAll(parts, this::mayLackRecords);
        for (int i = 0; i < parts.size(); i++) {
            if (mayLack.get(i)) {
                note(
                        parts.get(i).fromOffset(),
                        parts.get(i).toOffset(),
                        Gap.Kind.COMPACTED,
                        "compacted after that time");
            }
        }
    }

    private boolean mayLackRecords(RemoteSegment segment) {
        try (var _ = limits.downloads().reserve(ReadLimits.heapOfIndex(segment.indexBytes()))) {
            return stored.index(segment).records()
                    < segment.name().nextOffset() - segment.name().baseOffset();
        } catch (IOException unreadable) {
            return true;
        }
    }

    private void lost(long from, long to, String reason) {
        note(from, to, Gap.Kind.LOST, reason);
    }

    /** Notes the part of some offsets that is not noted yet. */
    private void note(long from, long to, Gap.Kind kind, String reason) {
        for (long next = from; next < to; ) {
            Map.Entry<Long, Gap> before = gaps.floorEntry(next);
            if (before != null && before.getValue().to() > next) {
                next = before.getValue().to();
            } else {
                long end = Math.min(to, Objects.requireNonNullElse(gaps.higherKey(next), to));
                gaps.put(next, new Gap(next, end, kind, reason));
            }
        }
    }

    /** Finds the first committed record that is later than a time, and downloads only the chunks that may have it. */
    private OptionalLong firstAfter(long timeMs, long end) throws IOException {
        int indexBytes = manifest.live().stream()
                .filter(segment -> segment.maxTimestamp() > timeMs)
                .mapToInt(RemoteSegment::indexBytes)
                .max()
                .orElse(0);
        try (var _ = limits.searches().reserve(ReadLimits.heapOfIndex(indexBytes));
                Reader reader = new Reader(end, OptionalLong.of(timeMs))) {
            for (Optional<CopiedBatches> next = reader.next(); next.isPresent(); next = reader.next()) {
                OptionalLong found = BatchCut.firstAfter(next.get(), startOffset, timeMs);
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return OptionalLong.empty();
    }

    @Override
    public long startOffset() {
        return startOffset;
    }

    @Override
    public long endOffset() {
        return endOffset;
    }

    /** When the partition was last uploaded to; 0 when it never was. */
    public long uploadedMs() {
        return uploadedMs;
    }

    /** Whether the manifest is lost or damaged, so that deleted records may be back and the last ones be missing. */
    public boolean isRebuilt() {
        return isRebuilt;
    }

    /** Whether records are read from objects that the manifest should list and does not. */
    public boolean usesUnlistedObjects() {
        return usesUnlisted;
    }

    /** Whether the partition ends before a record that is later than the time that was asked for. */
    public boolean isCut() {
        return isCut;
    }

    /** The keys of needed objects that cannot be read until they are restored from an archive storage class. */
    public List<String> archivedObjects() {
        return archived;
    }

    /** What is missing, as far as it is known: damage shows only when the records are read. */
    public List<Gap> gaps() {
        return List.copyOf(gaps.values());
    }

    /** The bytes of the segments that have the records from an offset on. */
    @Override
    public long bytesFrom(long offset) {
        long from = Math.max(offset, startOffset);
        return segments()
                .filter(segment -> Math.min(segment.toOffset(), endOffset) > from)
                .mapToLong(RemoteSegment::recordBytes)
                .sum();
    }

    /** The timestamp by which retention judges the oldest segment; empty if no record has one. */
    public OptionalLong oldestSegmentMs() {
        return segments()
                .filter(segment -> segment.maxTimestamp() >= 0)
                .mapToLong(segment -> Math.min(segment.maxTimestamp(), untilMs.orElse(Long.MAX_VALUE)))
                .min();
    }

    private Stream<RemoteSegment> segments() {
        return manifest.from(startOffset).stream()
                .takeWhile(segment -> Math.max(segment.fromOffset(), startOffset) < endOffset);
    }

    @Override
    public Reader reader(long copyEnd) {
        Reader reader = new Reader(endOffset, OptionalLong.empty());
        reader.copyEnd = copyEnd;
        reader.position = Math.max(copyEnd, startOffset);
        return reader;
    }

    /** A reader of the batches that a copy takes, in order. It leaves out what is lost, and notes that among the gaps. */
    public final class Reader implements RecordSource.Reader {
        private final long end;
        /** If present, chunks without a later timestamp are passed over. */
        private final OptionalLong afterMs;

        private RemoteBatches batches = new RemoteBatches(stored, manifest, limits.downloads());
        private long copyEnd;
        private long position = startOffset;
        private ByteBuffer chunk = ByteBuffer.allocate(0);
        private long chunkEnd;
        private List<AbortedTransaction> aborted = List.of();

        private Reader(long end, OptionalLong afterMs) {
            this.end = end;
            this.afterMs = afterMs;
        }

        @Override
        public Optional<CopiedBatches> next() throws IOException {
            if (copyEnd >= end) {
                close();
                return Optional.empty();
            }
            while (chunkEnd <= copyEnd && position < end) {
                advance();
            }
            CopiedBatches copied;
            try {
                copied = chunkEnd > copyEnd
                        ? BatchCut.before(CopiedBatches.of(chunk, aborted, copyEnd), end)
                        : CopiedBatches.gap(copyEnd, end);
            } catch (IllegalArgumentException e) {
                throw new IOException(stored.directory() + " cannot be copied: " + Causes.message(e), e);
            }
            copyEnd = copied.endOffset();
            if (copyEnd >= chunkEnd) {
                // The converted batches take the chunk's place in the budget.
                chunk = ByteBuffer.allocate(0);
            }
            return Optional.of(copied);
        }

        @Override
        public void close() {
            batches.release();
        }

        /** Downloads the chunk at the position, or passes over offsets that have none. */
        private void advance() throws IOException {
            for (int attempt = 1; true; attempt++) {
                Optional<RemoteSegment> segment = manifest.segmentAt(position);
                if (segment.isEmpty()) {
                    List<RemoteSegment> later = manifest.from(position);
                    skipLost(later.isEmpty() ? end : later.getFirst().fromOffset(), "no object contains these records");
                    return;
                }
                try {
                    // What follows a damaged chunk would be downloaded again for each attempt.
                    download(segment.get(), attempt == 1 && afterMs.isEmpty() ? end : 0);
                    return;
                } catch (InterruptedIOException e) {
                    throw e;
                } catch (IOException e) {
                    batches.release();
                    manifest = CheckedManifest.of(stored, untilMs, limits).manifest();
                    if (afterMs.isEmpty()) {
                        noteCompacted(position, end);
                    }
                    batches = new RemoteBatches(stored, manifest, limits.downloads());
                    if (attempt >= CheckedManifest.ATTEMPTS && segment.equals(manifest.segmentAt(position))) {
                        skipLost(endOfChunk(segment.get()), Causes.message(e));
                        return;
                    }
                }
            }
        }

        private void skipLost(long to, String reason) {
            lost(position, Math.min(to, end), reason);
            position = to;
        }

        private void download(RemoteSegment segment, long aheadTo) throws IOException {
            long from = afterMs.isPresent() ? firstChunkAfter(segment, afterMs.getAsLong()) : position;
            batches.seek(from);
            chunk = batches.next(segment.toOffset(), aheadTo);
            if (chunk.hasRemaining()) {
                position = batches.position();
                chunkEnd = position;
                aborted = batches.aborted().stream()
                        .map(one -> new AbortedTransaction()
                                .setProducerId(one.producerId())
                                .setFirstOffset(one.firstOffset()))
                        .toList();
            } else {
                position = segment.toOffset();
            }
        }

        private long firstChunkAfter(RemoteSegment segment, long timeMs) throws IOException {
            if (segment.maxTimestamp() > timeMs) {
                long from = position;
                for (RemoteIndex.Chunk next : stored.index(segment).chunks()) {
                    if (next.nextOffset() > position && next.maxTimestamp() > timeMs) {
                        return from;
                    }
                    from = Math.max(from, next.nextOffset());
                }
            }
            return segment.toOffset();
        }

        private long endOfChunk(RemoteSegment segment) {
            try {
                return Math.min(
                        segment.toOffset(),
                        stored.index(segment)
                                .chunkAt(position)
                                .map(RemoteIndex.Chunk::nextOffset)
                                .orElse(Long.MAX_VALUE));
            } catch (IOException damaged) {
                return segment.toOffset();
            }
        }
    }
}
