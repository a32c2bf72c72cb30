package io.barnabas.log.segment;

import io.barnabas.log.MemoryShare;
import io.barnabas.log.PartitionReplica.TimestampOffset;
import io.barnabas.log.index.IndexEntry;
import io.barnabas.log.index.IndexSink;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.BatchRules;
import io.barnabas.log.rules.SegmentFacts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One segment of a log: its file, its {@link Extent} and its index entries. Writers take turns; readers see the extent that
 * was published last, which never covers bytes that cannot be read yet. A reader must hold the {@link #file}.
 */
final class Segment {

    /** The bytes that {@link #evict} leaves for consumers that come with the leadership, and the least that it removes. */
    private static final long CACHED_TAIL_BYTES = 1 << 20;

    private final long baseOffset;
    private final SegmentFile file;
    private final IndexSink index;
    private final SegmentIndex entries;
    private final RecordTimes times;
    private final AtomicBoolean dirty = new AtomicBoolean();
    private final TailPositions tail = new TailPositions();
    private volatile Extent extent;
    private volatile long firstAppendMs;

    /** The time of the last append, or a later one. A segment without any timestamp ages from it. */
    private volatile long lastAppendMs = -1;

    /** When this process last appended records without a timestamp, which may lie beside records with old ones. */
    private volatile long untimedAppendMs = -1;

    /** Whether the segment has batches of an earlier process, which were not searched for records without a timestamp. */
    private volatile boolean hasUnsearchedBatches;
    /** The file's size: what follows the extent is {@link SpaceAhead}, or what a failed append has left. */
    private long fileSize;

    /** The position below which this process has no unsynced writes. */
    private long syncedSize;

    /** The position below which the file was {@linkplain #evict evicted} from the page cache. */
    private volatile long evictedSize;

    private long firstTimestamp = -1;
    private boolean ragged;
    private final AtomicInteger truncations = new AtomicInteger();

    /** Where the last slice ended that had to be searched for. Its reader is likely to go on there. */
    private volatile @Nullable Bookmark bookmark;

    /** The end of a slice, which is valid until the next truncation. */
    private record Bookmark(SliceEnd.Reached end, int truncations) {}

    /**
     * @param extent the whole batches in the file
     * @param firstAppendMs when the segment was begun, in milliseconds since 1970
     */
    Segment(
            long baseOffset,
            SegmentFile file,
            IndexSink index,
            SegmentLogConfig config,
            Extent extent,
            long firstAppendMs) {
        this.baseOffset = baseOffset;
        this.file = file;
        this.index = index;
        this.entries = new SegmentIndex(index, baseOffset, config.indexIntervalBytes());
        this.times = new RecordTimes(config.decompression());
        this.extent = extent;
        this.fileSize = extent.size();
        this.syncedSize = extent.size();
        entries.startAt(extent.size());
        this.firstAppendMs = firstAppendMs;
    }

    long baseOffset() {
        return baseOffset;
    }

    SegmentFile file() {
        return file;
    }

    Extent extent() {
        return extent;
    }

    /** The segment's entries in the index. */
    SegmentIndex entries() {
        return entries;
    }

    SegmentFacts facts() {
        Extent now = extent;
        // The timestamps of a segment that was not read since the start are not known: it must not count as old.
        long newestMs = Long.MAX_VALUE;
        if (now.isRead()) {
            newestMs = now.maxTimestamp() < 0 ? lastAppendMs : Math.max(now.maxTimestamp(), untimedAppendMs);
        }
        return new SegmentFacts(baseOffset, now.nextOffset(), now.size(), newestMs, firstAppendMs);
    }

    /** Sets the time of the last append to a segment that was found on the disk. */
    void lastAppendedAt(long timeMs) {
        lastAppendMs = timeMs;
        hasUnsearchedBatches = true;
    }

    /** Whether the segment counts as older than a time, but may have records without a timestamp that are not. */
    boolean mayBeNewerThan(long timeMs) {
        return hasUnsearchedBatches && lastAppendMs >= timeMs && facts().newestMs() < timeMs;
    }

    void searched(boolean hasUntimed) {
        if (hasUntimed) {
            untimedAppendMs = lastAppendMs;
        }
        hasUnsearchedBatches = false;
    }

    /** Takes over the append times of a segment that this one replaces. */
    void inheritTimes(Segment old) {
        hasUnsearchedBatches |= old.hasUnsearchedBatches;
        lastAppendMs = Math.max(lastAppendMs, old.lastAppendMs);
        untimedAppendMs = Math.max(untimedAppendMs, old.untimedAppendMs);
    }

    boolean isOlderThan(long ageMs, long nowMs) {
        return nowMs - firstAppendMs >= ageMs;
    }

    /** The timestamp of the first batch that has records; -1 when there is none. Called by the writer. */
    long firstTimestamp() throws IOException {
        if (firstTimestamp < 0 && extent.maxTimestamp() >= 0) {
            HeaderCursor cursor = new HeaderCursor(file, 0, extent.size());
            for (BatchHeader header = cursor.next(); header != null && firstTimestamp < 0; header = cursor.next()) {
                firstTimestamp = rollTimestampOf(header, cursor.position());
            }
        }
        return firstTimestamp;
    }

    /** Not below the time by which the batch rolled this segment, or each one like it would roll another. */
    private long rollTimestampOf(BatchHeader header, long position) throws IOException {
        long claimed = header.tellsMaxTimestamp() ? -1 : header.baseTimestamp();
        return Math.max(claimed, timestampOf(header, position));
    }

    /**
     * Appends batches. After a failure the segment is as it was before.
     *
     * @param buffers the memory in which the batches may wait for a later write; null to write them now
     */
    void append(List<Pending> batches, long nowMs, boolean withSpaceAhead, @Nullable MemoryShare buffers)
            throws IOException {
        Extent before = extent;
        if (before.size() == 0) {
            firstAppendMs = nowMs;
        }
        lastAppendMs = nowMs;
        ByteBuffer prefixes = ByteBuffer.allocate(batches.size() * BatchHeader.PREFIX);
        List<ByteBuffer> bytes = new ArrayList<>(batches.size() * 2);
        int written = 0;
        for (int i = 0; i < batches.size(); i++) {
            written += batches.get(i).header().sizeInBytes();
            batches.get(i).gather(prefixes.slice(i * BatchHeader.PREFIX, BatchHeader.PREFIX), bytes);
        }
        long end = before.size() + written;
        if (end > fileSize) {
            ByteBuffer space = withSpaceAhead ? SpaceAhead.after(end, written) : ByteBuffer.allocate(0);
            bytes.add(space);
            fileSize = end + space.remaining();
        }
        dirty.set(true);
        try {
            if (buffers == null || leavesGap(before, batches)) {
                file.write(bytes.toArray(new ByteBuffer[0]), before.size());
            } else {
                file.writeLater(bytes.toArray(new ByteBuffer[0]), before.size(), buffers);
            }
            Extent after = before;
            long writtenNs = System.nanoTime();
            for (Pending batch : batches) {
                BatchHeader header = batch.header();
                entries.add(after, header);
                tail.add(header, after.size(), writtenNs);
                after = plus(after, header);
                if (header.lacksTimestamp()) {
                    untimedAppendMs = nowMs;
                }
            }
            if (before.size() == 0 && after.maxTimestamp() >= 0) {
                // The next append would otherwise have to open the file for it.
                firstTimestamp = rollTimestampOf(batches.getFirst().header(), 0);
            }
            // A flush may have cleared the flag before the write. One that sees the new extent must find it set.
            dirty.set(true);
            extent = after;
        } catch (IOException | RuntimeException e) {
            tail.truncate(before.nextOffset());
            ragged = true;
            try {
                mend();
            } catch (IOException alsoFailed) {
                e.addSuppressed(alsoFailed);
            }
            throw e;
        }
    }

    /** A buffer never begins after a gap, so that its first offset tells where the file has to end. */
    private static boolean leavesGap(Extent before, List<Pending> batches) {
        return batches.getFirst().header().baseOffset() != before.nextOffset();
    }

    /** Sets the extent that was found in the file, which ends with it. */
    void resume(Extent whole) {
        resume(whole, whole.size());
    }

    /** Sets the extent that was found in a file of a size; between the two is {@link SpaceAhead}. */
    void resume(Extent whole, long size) {
        extent = whole;
        fileSize = size;
        syncedSize = whole.size();
    }

    /** Sets the extent that a reader of all headers found, unless it is known already. */
    synchronized void measured(Extent whole) {
        Extent now = extent;
        if (!now.isRead() && now.size() == whole.size()) {
            extent = whole;
        }
    }

    /** Returns the extent with the batch that begins at its end. */
    Extent plus(Extent before, BatchHeader header) throws IOException {
        return before.plus(header, timestampOf(header, before.size()));
    }

    /** Removes the bytes that a failed append left after the last batch; must succeed before the next append. */
    void mend() throws IOException {
        if (ragged) {
            trim();
        }
    }

    /** Lets the file end with its last batch. */
    void trim() throws IOException {
        if (fileSize > extent.size()) {
            file.truncate(extent.size());
            dirty.set(true);
            fileSize = extent.size();
        }
        ragged = false;
        file.writeBuffered();
    }

    /** The index entry of the batch after {@code before}; empty when the previous entry is near. */
    Optional<IndexEntry> dueEntry(Extent before, BatchHeader next) {
        return entries.dueEntry(before, next);
    }

    /** Closes the segment for appends, so that no reader needs the positions of its newest batches. */
    void seal() {
        tail.clear();
        entries.close(extent);
    }

    /** Makes the next {@link #flush} sync the file. */
    void touch() {
        dirty.set(true);
    }

    /** Whether {@link #flush} has anything to do. */
    boolean isDirty() {
        return dirty.get();
    }

    /** Syncs the file, so that all bytes written before the call are durable. */
    void flush(LongConsumer took) throws IOException {
        if (!dirty.getAndSet(false)) {
            return;
        }
        try {
            long begunNs = System.nanoTime();
            sync();
            took.accept(System.nanoTime() - begunNs);
        } catch (IOException | RuntimeException e) {
            dirty.set(true);
            throw e;
        }
    }

    private void sync() throws IOException {
        long size = extent.size();
        if (!file.force()) {
            try {
                SegmentScrub.from(this, Math.min(syncedSize, size));
            } catch (IOException e) {
                throw file.lost(new IOException("written batches cannot be read back: " + e.getMessage(), e));
            }
        }
        syncedSize = size;
    }

    /** Removes the synced batches from the page cache, except for the newest. Takes turns with {@link #flush}. */
    void evict() {
        long size = syncedSize - CACHED_TAIL_BYTES;
        if (size - evictedSize >= CACHED_TAIL_BYTES) {
            evictedSize = size;
            file.evict(size);
        }
    }

    /** As {@link #evict}, also for batches that were evicted before and may have been read since. */
    void evictAgain() {
        evict();
        if (evictedSize > 0) {
            file.evict(evictedSize);
        }
    }

    int truncations() {
        return truncations.get();
    }

    /** Truncates the segment to a shorter extent, for good when this returns. The caller truncates the index. */
    void truncateTo(Extent shorter) throws IOException {
        // In this order: a reader that sees the new count also sees the new extent.
        extent = shorter;
        truncations.incrementAndGet();
        firstTimestamp = -1;
        tail.truncate(shorter.nextOffset());
        file.truncate(shorter.size());
        fileSize = shorter.size();
        evictedSize = Math.min(evictedSize, shorter.size());
        ragged = false;
        entries.truncate(shorter);
        sync();
    }

    /** Returns the extent of the batches that end at or below {@code offset}. */
    Extent extentBelow(long offset) throws IOException {
        Extent now = extent;
        if (offset >= now.nextOffset()) {
            return now.isRead() ? now : read();
        }
        long probe = offset;
        while (true) {
            Extent start = startFor(probe, now);
            Extent below = start;
            HeaderCursor cursor = new HeaderCursor(file, start.size(), now.size());
            while (below.nextOffset() < offset) {
                BatchHeader header = cursor.next();
                if (header == null || header.nextOffset() > offset) {
                    break;
                }
                below = plus(below, header);
            }
            if (start.size() == 0 || below.size() > start.size()) {
                return below;
            }
            // An index entry has the offset of its batch, not the end of the one before: there may be a gap.
            probe = start.nextOffset() - 1;
        }
    }

    /** As {@link #extentBelow}, but with the largest timestamp of the records from {@code fromOffset} only. */
    Extent timesWithin(long fromOffset, long upperOffset) throws IOException {
        Extent below = extentBelow(upperOffset);
        if (fromOffset <= baseOffset || below.maxTimestampOffset() >= fromOffset) {
            return below;
        }
        Extent within = new Extent(positionOf(fromOffset, extent), fromOffset, -1, -1);
        HeaderCursor cursor = new HeaderCursor(file, within.size(), below.size());
        for (BatchHeader header = cursor.next(); header != null; header = cursor.next()) {
            within = header.baseOffset() < fromOffset
                    ? within.plus(header, largestFrom(header, cursor.position(), fromOffset))
                    : plus(within, header);
        }
        return within;
    }

    private long largestFrom(BatchHeader header, long position, long fromOffset) throws IOException {
        return times.largest(read(position, header.sizeInBytes()), fromOffset).timestampMs();
    }

    private Extent read() throws IOException {
        Extent whole = Extent.empty(baseOffset);
        HeaderCursor cursor = new HeaderCursor(file, 0, extent.size());
        for (BatchHeader header = cursor.next(); header != null; header = cursor.next()) {
            whole = plus(whole, header);
        }
        measured(whole);
        return whole;
    }

    /** Returns the extent before the nearest index entry at or below {@code offset} that agrees with the file. */
    Extent startFor(long offset, Extent now) throws IOException {
        Optional<IndexEntry> entry = offset <= baseOffset ? Optional.empty() : index.floor(offset);
        return entry.isPresent() && holds(entry.get(), now) ? Extent.before(entry.get()) : Extent.empty(baseOffset);
    }

    private boolean holds(IndexEntry entry, Extent now) throws IOException {
        if (entry.segmentBase() != baseOffset || entry.position() < 0 || entry.position() >= now.size()) {
            return false;
        }
        HeaderCursor cursor = new HeaderCursor(file, entry.position(), now.size());
        Optional<BatchHeader> header = cursor.peek();
        return header.isPresent()
                && header.get().baseOffset() == entry.offset()
                && cursor.faultOf(header.get()).isEmpty();
    }

    /** Returns the position of the first batch that reaches beyond {@code offset}, which lies in this segment. */
    private long positionOf(long offset, Extent now) throws IOException {
        long known = tail.positionOf(offset);
        if (known >= 0) {
            return known;
        }
        Bookmark last = bookmark;
        if (last != null && last.end().offset() == offset && last.truncations() == truncations.get()) {
            return last.end().position();
        }
        HeaderCursor cursor = new HeaderCursor(file, startFor(offset, now).size(), now.size());
        BatchHeader header = cursor.next();
        while (header != null && header.nextOffset() <= offset) {
            header = cursor.next();
        }
        if (header == null) {
            throw new CorruptLogException(
                    file.path(), cursor.nextPosition(), "no batch is left that reaches offset " + offset);
        }
        return cursor.position();
    }

    /** Returns whole batches below {@code upperOffset}; the slice releases the file, which the caller has retained. */
    FileSlice slice(long offset, long upperOffset, int maxBytes, boolean atLeastOne) throws IOException {
        int truncated = truncations.get();
        Extent now = extent;
        if (offset >= Math.min(now.nextOffset(), upperOffset)) {
            return new FileSlice(file, now.size(), 0, 0);
        }
        TailPositions.Range known = tail.range(offset, Math.min(upperOffset, now.nextOffset()), maxBytes, atLeastOne);
        if (known != null) {
            return new FileSlice(file, known.position(), known.sizeInBytes(), known.offsetCount());
        }
        long start = positionOf(offset, now);
        long end = upperOffset >= now.nextOffset() ? now.size() : tail.positionOf(upperOffset);
        if (end < start || end - start > maxBytes) {
            SliceEnd limits = new SliceEnd(start, upperOffset, maxBytes, atLeastOne);
            Optional<IndexEntry> near = limits.search(index, baseOffset, offset, now);
            long from = near.isPresent() && holds(near.get(), now) ? near.get().position() : start;
            SliceEnd.Reached reached = limits.walk(new HeaderCursor(file, from, now.size()));
            bookmark = new Bookmark(reached, truncated);
            return new FileSlice(file, start, (int) (reached.position() - start), reached.offset() - offset);
        }
        return new FileSlice(file, start, (int) (end - start), Math.min(upperOffset, now.nextOffset()) - offset);
    }

    /** See {@link SegmentLog#recentSlice}; retains the file for the slice. */
    @Nullable
    FileSlice recentSlice(long offset, long upperOffset, int maxBytes, boolean atLeastOne) {
        TailPositions.Range known =
                tail.range(offset, Math.min(upperOffset, extent.nextOffset()), maxBytes, atLeastOne);
        return known != null
                        && known.isRecent(System.nanoTime())
                        && known.position() >= evictedSize
                        && file.retainIfOpen(known.position())
                ? new FileSlice(file, known.position(), known.sizeInBytes(), known.offsetCount())
                : null;
    }

    /** Visits the batches from the one that holds or follows {@code fromOffset}, as long as they begin below {@code toOffset}. */
    void scan(long fromOffset, long toOffset, BatchVisitor visitor) throws IOException {
        Extent now = extent;
        if (fromOffset >= now.nextOffset() || toOffset <= baseOffset) {
            return;
        }
        long start = fromOffset <= baseOffset ? 0 : positionOf(fromOffset, now);
        HeaderCursor cursor = new HeaderCursor(file, start, now.size());
        long next = baseOffset;
        while (next < toOffset) {
            BatchHeader header = cursor.next();
            if (header == null || header.baseOffset() >= toOffset) {
                return;
            }
            visitor.visit(header, cursor.position());
            next = header.nextOffset();
        }
    }

    /** Returns the batch that begins at {@code offset}, checked against its CRC. */
    ByteBuffer readBatch(long offset) throws IOException {
        Extent now = extent;
        long position = positionOf(offset, now);
        BatchHeader header = new HeaderCursor(file, position, now.size()).next();
        if (header == null || header.baseOffset() != offset) {
            throw new IllegalArgumentException("no batch begins at offset " + offset + " in " + file.path());
        }
        ByteBuffer batch = read(position, header.sizeInBytes());
        if (BatchRules.crcOf(batch, 0, header.sizeInBytes()) != header.crc()) {
            throw new CorruptLogException(
                    file.path(), position, "the CRC of the batch at offset " + offset + " is wrong");
        }
        return batch;
    }

    /**
     * Returns the first record at or after {@code timestampMs}, of those from {@code fromOffset} and below {@code
     * upperOffset}.
     */
    TimestampOffset find(long timestampMs, long fromOffset, long upperOffset) throws IOException {
        Extent now = extent;
        Optional<IndexEntry> hint = index.beforeTime(baseOffset, timestampMs);
        boolean usable = hint.isPresent() && hint.get().maxTimestamp() < timestampMs && holds(hint.get(), now);
        long start = Math.max(
                usable ? hint.get().position() : 0, startFor(fromOffset, now).size());
        HeaderCursor cursor = new HeaderCursor(file, start, now.size());
        long next = baseOffset;
        while (next < upperOffset) {
            BatchHeader header = cursor.next();
            if (header == null || header.baseOffset() >= upperOffset) {
                break;
            }
            boolean mayReach = header.maxTimestamp() >= timestampMs || !header.tellsMaxTimestamp();
            if (mayReach && header.nextOffset() > fromOffset) {
                TimestampOffset found = times.firstAtOrAfter(
                        read(cursor.position(), header.sizeInBytes()), timestampMs, fromOffset, upperOffset);
                if (found.offset() >= 0) {
                    return found;
                }
            }
            next = header.nextOffset();
        }
        return TimestampOffset.NONE;
    }

    /**
     * Returns the first record with the largest timestamp, of those from {@code fromOffset}, in the batch that begins at
     * {@code offset}; empty when no batch begins there.
     */
    Optional<TimestampOffset> largestIn(long offset, long fromOffset) throws IOException {
        Extent now = extent;
        if (offset >= now.nextOffset()) {
            return Optional.empty();
        }
        long position = positionOf(offset, now);
        BatchHeader header = new HeaderCursor(file, position, now.size()).next();
        return header == null || header.baseOffset() != offset
                ? Optional.empty()
                : Optional.of(times.largest(readBatch(offset), fromOffset));
    }

    /** The largest timestamp of the batch's records; -1 when compaction has left none. */
    private long timestampOf(BatchHeader header, long position) throws IOException {
        if (header.recordCount() == 0) {
            return -1;
        }
        return header.tellsMaxTimestamp()
                ? header.maxTimestamp()
                : times.largestTimestamp(read(position, header.sizeInBytes()));
    }

    /** The largest timestamp of the records of a batch in memory; -1 when compaction has left none. */
    long timestampOf(BatchHeader header, ByteBuffer batch) throws IOException {
        return times.largestTimestamp(header, batch);
    }

    private ByteBuffer read(long position, int size) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(size);
        if (file.read(bytes, position) < size) {
            throw new CorruptLogException(file.path(), position, "the file ends within a batch");
        }
        return bytes.flip();
    }
}
