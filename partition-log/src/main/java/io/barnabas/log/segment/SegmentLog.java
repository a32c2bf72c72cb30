package io.barnabas.log.segment;

import io.barnabas.log.LogSlice;
import io.barnabas.log.MemoryShare;
import io.barnabas.log.PartitionReplica.TimestampOffset;
import io.barnabas.log.index.IndexSink;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.SegmentFacts;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The log of one partition, in segment files. Compaction leaves gaps of offsets within a segment, never between two: each
 * file is named after the offset at which the one before ends, so that a missing file does not go unnoticed. A read at an
 * offset inside a gap begins at the next batch.
 *
 * <p>One thread at a time may append, truncate, restart, close or delete; the caller sees to that. {@link #flush} may run
 * beside an append. Any number of threads may read meanwhile. A reader names an upper offset, the high watermark as a rule:
 * batches below are never truncated, so a reader never sees a torn batch, nor one that is removed later.
 */
public final class SegmentLog implements Compactable, Closeable {
    private static final int PIECE_BYTES = 1 << 20;

    private final SegmentFiles files;
    private final Path directory;
    private volatile SegmentLogConfig config;
    private final IndexSink index;
    private final SegmentRecovery.Report recovery;
    private final OffsetFile cleaned;
    private final SegmentList segments;
    private final SegmentReads reads;
    private final LogFilters filters;

    private SegmentLog(
            SegmentFiles files,
            Path directory,
            SegmentLogConfig config,
            IndexSink index,
            long recoveryOffset,
            long durableOffset)
            throws IOException {
        this.files = files;
        this.directory = directory;
        this.config = config;
        this.index = index;
        files.createDirectory(directory);
        this.cleaned = OffsetFile.read(files, directory, OffsetFile.CLEANED);
        SegmentRecovery run = new SegmentRecovery(files, directory, config, index, recoveryOffset, durableOffset);
        this.segments = new SegmentList(files, directory, index, run.run(), config);
        this.reads = new SegmentReads(segments::open);
        this.recovery = run.report();
        this.filters = new LogFilters(files, this, segments, run.found());
    }

    /**
     * Opens a log, or creates an empty one at offset 0.
     *
     * @param recoveryOffset batches that begin below are trusted, those at or above are checked by CRC. At the first that is
     *     torn or damaged the log is cut, see {@link #recovery}. The log may end below this offset when whole batches are
     *     missing: compare {@link #logEndOffset} with it
     * @throws CorruptLogException when a batch below {@code recoveryOffset} is damaged
     */
    public static SegmentLog open(Path directory, SegmentLogConfig config, IndexSink index, long recoveryOffset)
            throws IOException {
        return open(SegmentFiles.direct(), directory, config, index, recoveryOffset);
    }

    /** As {@link #open(Path, SegmentLogConfig, IndexSink, long)}, over a file system of the caller's. */
    public static SegmentLog open(
            SegmentFiles files, Path directory, SegmentLogConfig config, IndexSink index, long recoveryOffset)
            throws IOException {
        return new SegmentLog(files, directory, config, index, recoveryOffset, recoveryOffset);
    }

    /**
     * As {@link #open(SegmentFiles, Path, SegmentLogConfig, IndexSink, long)}, with a part of the log that is never cut.
     *
     * @param durableOffset not below {@code recoveryOffset}; batches that begin between the two are checked, and never cut
     */
    public static SegmentLog open(
            SegmentFiles files,
            Path directory,
            SegmentLogConfig config,
            IndexSink index,
            long recoveryOffset,
            long durableOffset)
            throws IOException {
        return new SegmentLog(files, directory, config, index, recoveryOffset, durableOffset);
    }

    /** Changes the settings; those of segments apply to segments that begin from now on. */
    public void configure(SegmentLogConfig changed) {
        config = changed;
    }

    /** The key filters of the segments. */
    public LogFilters filters() {
        return filters;
    }

    /** The result of opening the log. */
    public SegmentRecovery.Report recovery() {
        return recovery;
    }

    /**
     * Appends batches, with as few writes as segments allow. They are visible to readers at once, and durable after the next
     * {@link #flush}. After a failure {@link #logEndOffset} tells which were written. Offsets may be left out, as in a copy
     * of a compacted log.
     *
     * @param nowMs the time of day, by which segments age
     * @throws IllegalArgumentException when a batch begins before the one ahead of it ends; then nothing is written
     */
    public void append(List<Pending> batches, long nowMs) throws IOException {
        append(batches, nowMs, true, null);
    }

    /**
     * Appends as {@link #append} does, for a caller that will not flush soon: no {@link SpaceAhead} is written.
     *
     * @param buffers the memory in which the batches may wait until {@link #writeBuffered}, {@link #flush} or a larger write.
     *     The end of the process loses them there. Null to write them now
     */
    public void appendJournaled(List<Pending> batches, long nowMs, @Nullable MemoryShare buffers) throws IOException {
        append(batches, nowMs, false, buffers);
    }

    /** Returns a copy of the batches that wait in memory, which are the last of the newest segment. */
    public ByteBuffer buffered() {
        return segments.all().getLast().file().buffered();
    }

    /** Whether {@link #writeBuffered} would have to open or create a file. */
    public boolean buffersForClosedFile() {
        SegmentFile newest = segments.all().getLast().file();
        return newest.writtenEnd() != WriteBuffer.EMPTY && !newest.isOpen();
    }

    /** Writes the batches that wait in memory, without a sync. May run beside all other calls, and be repeated after a failure. */
    public void writeBuffered() throws IOException {
        // A segment is written completely before the next one begins.
        SegmentFile newest = segments.all().getLast().file();
        if (newest.retain()) {
            try {
                newest.writeBuffered();
            } finally {
                newest.release();
            }
        }
    }

    private void append(List<Pending> batches, long nowMs, boolean withSpaceAhead, @Nullable MemoryShare buffers)
            throws IOException {
        long expected = logEndOffset();
        for (Pending batch : batches) {
            if (batch.header().baseOffset() < expected) {
                throw new IllegalArgumentException(
                        "batch of offset " + batch.header().baseOffset() + " cannot follow, the log " + directory
                                + " continues at " + expected);
            }
            expected = batch.header().nextOffset();
        }
        int from = 0;
        while (from < batches.size()) {
            Segment active = segmentFor(batches.get(from), nowMs);
            long size = active.extent().size();
            long firstMs = active.firstTimestamp();
            int to = from;
            do {
                firstMs = firstMs < 0 ? timeOf(batches.get(to)) : firstMs;
                size += batches.get(to).header().sizeInBytes();
                to++;
            } while (to < batches.size() && fits(batches.get(to), size, firstMs, nowMs));
            active.append(batches.subList(from, to), nowMs, withSpaceAhead, buffers);
            from = to;
        }
    }

    /**
     * Leaves the offsets up to {@code offset} without records, as where another replica has compacted or trimmed them away.
     * Empty batches take their place, so that the log's end outlasts a restart.
     *
     * @param leaderEpoch epoch of the batches that were there
     */
    public void skipTo(long offset, int leaderEpoch, long nowMs) throws IOException {
        for (Pending batch : Pending.gap(logEndOffset(), offset, leaderEpoch)) {
            append(List.of(batch), nowMs);
        }
    }

    /** Whether a batch may join a segment of a size whose first batch has a timestamp. */
    private boolean fits(Pending batch, long size, long firstMs, long nowMs) {
        return size + batch.header().sizeInBytes() <= config.segmentBytes()
                && !config.spansTooLong(firstMs, timeOf(batch), nowMs);
    }

    private static long timeOf(Pending batch) {
        BatchHeader header = batch.header();
        return header.tellsMaxTimestamp() ? header.maxTimestamp() : header.baseTimestamp();
    }

    private Segment segmentFor(Pending batch, long nowMs) throws IOException {
        Segment active = segments.open().getLast();
        active.mend();
        long size = active.extent().size();
        boolean full = !fits(batch, size, active.firstTimestamp(), nowMs)
                || (batch.header().lacksTimestamp()
                        && config.isTooOldForUntimed(
                                active.extent().maxTimestamp(), active.facts().firstAppendMs(), nowMs));
        if (size == 0 || !(full || active.isOlderThan(config.segmentMs(), nowMs))) {
            return active;
        }
        active.trim();
        return segments.addAfter(active, config);
    }

    /**
     * Makes durable what was written before the call, file names included. Calls take turns: one that finds nothing to sync
     * must not return while another one is still syncing it.
     *
     * @return the offset below which everything is durable
     * @throws IOException when the disk failed; then nothing more may be claimed durable
     */
    public long flush() throws IOException {
        return flush(nanos -> {}, Syncs.NO_HELPERS);
    }

    /**
     * As {@link #flush()}. A crash may keep any part of what is not synced, so the fsyncs need no order.
     *
     * @param took is given the nanoseconds of each fsync of a segment
     * @param helpers may run some of the fsyncs, of which a new segment needs several
     */
    public synchronized long flush(LongConsumer took, Executor helpers) throws IOException {
        List<Segment> all = segments.open();
        long end = all.getLast().extent().nextOffset();
        List<Syncs.Sync> syncs = new ArrayList<>();
        for (Segment segment : all) {
            if (segment.isDirty()) {
                syncs.add(() -> flush(segment, took));
            }
        }
        // A first segment without batches need not outlast a crash: it is created again.
        boolean vouched = all.size() > 1
                || all.getFirst().baseOffset() > 0
                || all.getFirst().extent().size() > 0;
        if (vouched && segments.hasNewNames()) {
            // The first write creates the file.
            writeBuffered();
            segments.syncNames(syncs, helpers);
        } else {
            Syncs.runAll(syncs, helpers);
        }
        return end;
    }

    private static void flush(Segment segment, LongConsumer took) throws IOException {
        if (segment.file().retain()) {
            try {
                segment.flush(took);
            } finally {
                segment.file().release();
            }
        }
    }

    /** Removes most of the flushed batches from the page cache, for a log that has no readers. Reads still find them. */
    public synchronized void evictFlushed() {
        segments.all().forEach(Segment::evict);
    }

    /** As {@link #evictFlushed}, after a read has brought evicted batches back. */
    public synchronized void evictAgain() {
        segments.all().forEach(Segment::evictAgain);
    }

    /**
     * Truncates the log: removes the batches that reach to {@code offset} or above, for good when this returns.
     *
     * @throws IllegalArgumentException when the offset is below the log's start
     */
    public synchronized void truncateTo(long offset) throws IOException {
        segments.requireOpen();
        if (offset >= logEndOffset()) {
            return;
        }
        if (offset < logStartOffset()) {
            throw new IllegalArgumentException("log " + directory + " begins at offset " + logStartOffset()
                    + " and cannot be truncated to " + offset);
        }
        cleaned.moveTo(Math.min(offset, cleaned.offset()));
        segments.truncateTo(offset);
        filters.truncated();
    }

    /**
     * Deletes the segments whose batches all lie below {@code offset}; the newest segment stays unless the offset is at
     * or above the log's end: then the log begins anew at the offset. Readers in flight keep their files.
     */
    public void trimTo(long offset) throws IOException {
        if (offset >= logEndOffset()) {
            if (offset > logStartOffset() || sizeInBytes() > 0) {
                restartAt(offset);
            }
            return;
        }
        segments.trimTo(offset);
        filters.segmentsRemoved();
    }

    /** The facts of each segment, oldest first. */
    @Override
    public List<SegmentFacts> facts() {
        return segments.all().stream().map(Segment::facts).toList();
    }

    /**
     * Returns the {@link #facts} for deleting what is older than a time. Nothing stores whether a segment with old timestamps also has
     * recent records without one, so after a restart the headers of such a segment are read once.
     */
    public List<SegmentFacts> factsForExpiry(long timeMs) throws IOException {
        for (Segment segment : segments.all()) {
            if (segment.mayBeNewerThan(timeMs)) {
                boolean[] hasUntimed = new boolean[1];
                scan(
                        segment.baseOffset(),
                        segment.extent().nextOffset(),
                        (header, _) -> hasUntimed[0] |= header.lacksTimestamp());
                segment.searched(hasUntimed[0]);
            }
        }
        return facts();
    }

    /** Closes the newest segment, so that it may be deleted or compacted, unless it is empty. */
    public void roll() throws IOException {
        Segment active = segments.open().getLast();
        active.trim();
        if (active.extent().size() > 0) {
            segments.addAfter(active, config);
        }
    }

    /**
     * Removes all batches and begins the log anew at {@code offset}, for example before a copy of another replica's log.
     * When that fails the log is closed.
     */
    public void restartAt(long offset) throws IOException {
        segments.requireOpen();
        cleaned.moveTo(0);
        segments.restartAt(offset, config);
        filters.segmentsRemoved();
        flush();
    }

    /** The offset of the first record, or of the next one when there is none. */
    public long logStartOffset() {
        return segments.all().getFirst().baseOffset();
    }

    /** Returns the written part of the newest segment. For the thread that may append. */
    public FilePrefix newestPrefix() {
        Segment newest = segments.all().getLast();
        int truncations = newest.truncations();
        return new FilePrefix(
                newest.file().path(),
                Math.min(newest.extent().size(), newest.file().writtenEnd()),
                () -> newest.truncations() == truncations && segments.all().contains(newest));
    }

    /** The base offset of the newest segment. */
    public long newestBase() {
        return segments.all().getLast().baseOffset();
    }

    /** The offset that the next record gets. */
    public long logEndOffset() {
        return segments.all().getLast().extent().nextOffset();
    }

    /** Bytes of all batches. */
    @Override
    public long sizeInBytes() {
        long size = 0;
        for (Segment segment : segments.all()) {
            size += segment.extent().size();
        }
        return size;
    }

    /** Number of segment files. */
    public int segments() {
        return segments.all().size();
    }

    /**
     * Returns whole batches from the one that holds {@code offset}, or follows it when it lies in a gap, all of one segment
     * and all below {@code upperOffset}. Empty when there is none, or when the first is larger than {@code maxBytes} and
     * {@code atLeastOne} is not set. Without {@code atLeastOne} also empty when other slices hold all the files that may be
     * open.
     *
     * @return to be released by the caller
     * @throws IllegalArgumentException when the offset is below the log's start
     */
    public LogSlice slice(long offset, long upperOffset, int maxBytes, boolean atLeastOne) throws IOException {
        return sliceOf(offset, upperOffset, maxBytes, atLeastOne);
    }

    /**
     * Returns what {@link #slice} would, if the batches were written a moment ago: their positions are then known, and their
     * bytes are in memory. Returns null otherwise. Reads neither the file nor the index.
     */
    public @Nullable LogSlice recentSlice(long offset, long upperOffset, int maxBytes, boolean atLeastOne) {
        return segments.all().getLast().recentSlice(offset, upperOffset, maxBytes, atLeastOne);
    }

    /** Bytes from the batch that holds or follows an offset to the end of its segment. */
    public int bytesToSegmentEnd(long offset) throws IOException {
        FileSlice rest = sliceOf(offset, Long.MAX_VALUE, Integer.MAX_VALUE, true);
        rest.release();
        return rest.sizeInBytes();
    }

    /** Returns batches as {@link #slice} does, at least one, with a channel of their own that the caller closes. */
    public BatchRegion region(long offset, long upperOffset, int maxBytes) throws IOException {
        FileSlice slice = sliceOf(offset, upperOffset, maxBytes, true);
        try {
            return slice.reopen();
        } finally {
            slice.release();
        }
    }

    @Override
    public Reader reader() {
        return new BatchReader(this, PIECE_BYTES);
    }

    @Override
    public long records(long fromOffset, long toOffset) throws IOException {
        long[] records = new long[1];
        scan(fromOffset, toOffset, (header, position) -> records[0] += header.recordCount());
        return records[0];
    }

    FileSlice sliceOf(long offset, long upperOffset, int maxBytes, boolean atLeastOne) throws IOException {
        return reads.slice(offset, upperOffset, maxBytes, atLeastOne);
    }

    /**
     * Visits the batches from the one that holds or follows {@code fromOffset}, as long as they begin below {@code
     * toOffset}.
     */
    public void scan(long fromOffset, long toOffset, BatchVisitor visitor) throws IOException {
        reads.scan(Math.max(fromOffset, logStartOffset()), Math.min(toOffset, logEndOffset()), visitor);
    }

    /**
     * Returns the batch that begins at {@code baseOffset}, checked against its CRC.
     *
     * @throws IllegalArgumentException when no batch begins there
     */
    public ByteBuffer readBatch(long baseOffset) throws IOException {
        if (baseOffset >= logEndOffset()) {
            throw new IllegalArgumentException(
                    "no batch begins at offset " + baseOffset + ", the log ends at " + logEndOffset());
        }
        return reads.in(baseOffset, segment -> segment.readBatch(baseOffset));
    }

    /**
     * Returns the first record at or after a timestamp; NONE when there is none.
     *
     * @param fromOffset records below are ignored, as those below the log start
     * @param upperOffset records at or above are ignored
     */
    public TimestampOffset find(long timestampMs, long fromOffset, long upperOffset) throws IOException {
        return new TimeQueries(this, reads).find(timestampMs, fromOffset, upperOffset);
    }

    /**
     * Returns the first record with the largest timestamp (KIP-734); NONE when no record has one.
     *
     * @param fromOffset records below are ignored, as those below the log start
     * @param upperOffset batches that reach above are ignored
     */
    public TimestampOffset findMaxTimestamp(long fromOffset, long upperOffset) throws IOException {
        return new TimeQueries(this, reads).findMaxTimestamp(fromOffset, upperOffset);
    }

    /**
     * Begins a segment that is to replace those between two offsets, at which segments begin and end.
     *
     * @return empty when there are no such segments, or one of them is still written to
     */
    @Override
    public Optional<Replacement> replacement(long fromOffset, long toOffset) throws IOException {
        return new SegmentSwap(files, directory).begin(this, segments.open(), fromOffset, toOffset, index, config);
    }

    /** Replaces {@code old} by {@code next}; see {@link Replacement}. */
    boolean swap(List<Segment> old, Segment next) throws IOException {
        boolean isSwapped = segments.swap(old, next);
        filters.segmentsRemoved();
        return isSwapped;
    }

    /** The offset up to which the log has been compacted, 0 when it never was. */
    @Override
    public long cleanedTo() {
        return cleaned.offset();
    }

    /** Stores the offset up to which the log has been compacted, durable on return. */
    @Override
    public void cleanedTo(long offset) throws IOException {
        cleaned.moveTo(offset);
    }

    /**
     * Reads the segments whose index entries are missing, for example because the index was lost, and adds the entries to
     * the index again. For one thread; may run beside all other calls.
     *
     * @param pace is given the number of bytes read, and may wait
     * @return whether entries were missing
     * @throws CorruptLogException when a segment is damaged
     */
    public boolean restoreIndex(LongConsumer pace) throws IOException {
        return segments.restoreIndex(pace);
    }

    /**
     * Reads the segments and checks each batch that lies below {@code upperOffset}. Segments that are trimmed or replaced
     * meanwhile are skipped. For one thread; may run beside all other calls.
     *
     * @param goOn is given the number of bytes read, and may wait; false ends the check
     * @return whether all segments were checked
     * @throws CorruptLogException when a segment is damaged or its file is gone
     */
    public boolean verify(long upperOffset, LongPredicate goOn) throws IOException {
        return SegmentScrub.of(segments, upperOffset, goOn);
    }

    /** Closes the files; those of slices stay open until these are released. Does not flush. */
    @Override
    public void close() throws IOException {
        try {
            segments.close();
        } finally {
            filters.closed();
        }
    }

    /**
     * Flushes the log, notes the clean shutdown, and closes: the next open then reads no segment.
     *
     * @throws IOException when the disk failed; the log is closed, and the next open reads the segments
     */
    public void closeCleanly() throws IOException {
        try {
            segments.all().getLast().trim();
            flush();
            if (segments.all().getFirst().file().isCreated()) {
                CleanShutdown.write(files, directory, segments.all());
            }
        } finally {
            close();
        }
    }

    /** Closes the log and deletes its files and its index. */
    public void deleteAll() throws IOException {
        cleaned.delete();
        segments.deleteAll();
    }
}
