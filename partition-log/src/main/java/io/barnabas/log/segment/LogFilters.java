package io.barnabas.log.segment;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.ReplicaStatus.FilterStatus;
import io.barnabas.log.filter.DamagedFilterException;
import io.barnabas.log.filter.FilterFile;
import io.barnabas.log.filter.KeyFilterBuilder;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.OffsetRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The filter files of a log's segments. One thread builds them, and any number may search meanwhile. No fault of a filter
 * reaches the log: a filter that is missing, damaged or stale excludes nothing, and is built again.
 *
 * <p>Files are written and deleted under this object's lock, which is never held while a segment is read. A result counts only
 * if the {@link State} with which its work began is still that of the segment.
 */
public final class LogFilters {
    private static final Logger LOG = LoggerFactory.getLogger(LogFilters.class);

    /** The part of a log that a search reads for one match. */
    public static final int BLOCK_BYTES = 1 << 20;

    /** The open segment gets another filter when this many blocks have gathered; each filter costs a search two reads. */
    private static final int TAIL_BLOCKS = 2;

    private final SegmentFiles files;
    private final SegmentLog log;
    private final SegmentList segments;
    private final Map<Segment, State> states = new ConcurrentHashMap<>();

    private static final class State {
        /** Null until the file has been compared with the segment. */
        volatile @Nullable FilterTable table;

        State(@Nullable FilterTable table) {
            this.table = table;
        }
    }

    /** @param found the files that the log's directory had when it was opened */
    LogFilters(SegmentFiles files, SegmentLog log, SegmentList segments, List<Path> found) {
        this.files = files;
        this.log = log;
        this.segments = segments;
        Set<Path> orphans =
                new HashSet<>(found.stream().filter(FilterFile::isFilter).toList());
        for (Segment segment : segments.all()) {
            if (!orphans.isEmpty() && orphans.remove(fileOf(segment))) {
                states.put(segment, new State(null));
            }
        }
        orphans.forEach(this::delete);
    }

    private static Path fileOf(Segment segment) {
        return FilterFile.of(segment.file().path());
    }

    /**
     * Returns the newest offsets that may have a term, as {@link io.barnabas.log.PartitionReplica#lastCandidates} does. One
     * call looks at one segment.
     */
    public OffsetRange lastCandidates(long hash, OffsetRange within) {
        List<Segment> all = segments.all();
        Segment segment = all.get(SegmentReads.indexOf(all, within.to() - 1));
        if (within.to() <= segment.baseOffset()) {
            return within;
        }
        OffsetRange part = within.between(segment.baseOffset(), within.to());
        State state = states.get(segment);
        if (state == null) {
            return part;
        }
        try {
            FilterTable table = tableOf(segment, state);
            if (part.to() > table.toOffset()) {
                return part.between(table.toOffset(), part.to());
            }
            try (FilterFile file = new FilterFile(files.openExisting(fileOf(segment)))) {
                return table.lastCandidates(file, hash, part);
            }
        } catch (IOException e) {
            // An interrupted search says nothing about the file.
            if (!Thread.currentThread().isInterrupted()) {
                discard(segment, state, e);
            }
            return part;
        }
    }

    private FilterTable tableOf(Segment segment, State state) throws IOException {
        FilterTable known = state.table;
        if (known != null) {
            return known;
        }
        FilterTable found = read(segment);
        synchronized (this) {
            known = state.table;
            if (known == null) {
                known = found;
                state.table = found;
            }
            return known;
        }
    }

    private FilterTable read(Segment segment) throws IOException {
        if (!segment.file().retain()) {
            return FilterTable.empty(segment);
        }
        try (FilterFile file = new FilterFile(files.openExisting(fileOf(segment)))) {
            return FilterTable.read(file, segment);
        } catch (NoSuchFileException e) {
            return FilterTable.empty(segment);
        } finally {
            segment.file().release();
        }
    }

    /**
     * Builds one filter, for the newest segment that needs one. Reads 32 blocks at most.
     *
     * @param committedOffset batches that reach above get no filter yet
     * @return the number of bytes written; 0 when no filter was due
     */
    public long buildNext(long committedOffset, int blockBytes, DecompressionBudget decompression) throws IOException {
        List<Segment> all = segments.all();
        for (int i = all.size() - 1; i >= 0; i--) {
            Segment segment = all.get(i);
            State known = states.get(segment);
            Extent extent = segment.extent();
            boolean isFinal = i < all.size() - 1 && extent.nextOffset() <= committedOffset;
            long leastBytes = isFinal ? 1 : (long) TAIL_BLOCKS * blockBytes;
            long filteredBytes = known == null ? 0 : tableOf(segment, known).segmentBytes();
            if (extent.size() - filteredBytes >= leastBytes) {
                long written = build(segment, committedOffset, leastBytes, blockBytes, decompression);
                if (written > 0) {
                    return written;
                }
            }
        }
        return 0;
    }

    private long build(
            Segment segment, long committedOffset, long leastBytes, int blockBytes, DecompressionBudget decompression)
            throws IOException {
        Optional<State> state = stateOf(segment);
        if (state.isEmpty()) {
            return 0;
        }
        FilterTable table = tableOf(segment, state.get());
        long upperOffset = Math.min(committedOffset, segment.extent().nextOffset());
        try {
            if (bytesBetween(table.toOffset(), upperOffset) < leastBytes) {
                return 0;
            }
            KeyFilterBuilder builder = new KeyFilterBuilder(table.toOffset(), blockBytes, decompression);
            BatchReader reader = new BatchReader(log, blockBytes);
            reader.seek(table.toOffset());
            BatchHeader last = null;
            long position = table.segmentBytes();
            ByteBuffer piece = reader.next(upperOffset);
            while (piece.hasRemaining() && !builder.isFull()) {
                last = BatchHeader.parse(piece, piece.position());
                builder.add(last, piece.slice(piece.position(), last.sizeInBytes()));
                position += last.sizeInBytes();
                piece.position(piece.position() + last.sizeInBytes());
                piece = piece.hasRemaining() ? piece : reader.next(upperOffset);
            }
            return last == null ? 0 : append(segment, state.get(), builder.build(), last, position);
        } catch (IOException | RuntimeException e) {
            if (isCurrent(segment, state.get())) {
                throw e;
            }
            // The batches were trimmed, truncated or compacted meanwhile.
            return 0;
        }
    }

    private int bytesBetween(long fromOffset, long toOffset) throws IOException {
        FileSlice slice = log.sliceOf(fromOffset, toOffset, Integer.MAX_VALUE, true);
        slice.release();
        return slice.sizeInBytes();
    }

    /** Returns the state of a segment that is to get filters; empty when the log no longer has it. */
    private synchronized Optional<State> stateOf(Segment segment) {
        if (!states.containsKey(segment)
                && !segments.isClosed()
                && segments.all().contains(segment)) {
            // The segment may have replaced one of the same name a moment ago.
            segmentsRemoved();
            states.put(segment, new State(FilterTable.empty(segment)));
        }
        return Optional.ofNullable(states.get(segment));
    }

    private boolean isCurrent(Segment segment, State state) {
        return state.equals(states.get(segment))
                && !segments.isClosed()
                && segments.all().contains(segment);
    }

    private synchronized long append(
            Segment segment, State state, KeyFilterBuilder.Built built, BatchHeader last, long endPosition)
            throws IOException {
        FilterTable table = state.table;
        if (table == null || !isCurrent(segment, state)) {
            return 0;
        }
        try (FilterFile file = new FilterFile(files.open(fileOf(segment)))) {
            FilterFile.Entry entry = file.write(table.fileBytes(), built, last, endPosition - last.sizeInBytes());
            state.table = table.plus(entry);
            return entry.end() - table.fileBytes();
        } catch (DamagedFilterException e) {
            discard(segment, state, e);
            return 0;
        }
    }

    private synchronized void discard(Segment segment, State state, IOException cause) {
        if (isCurrent(segment, state)) {
            LOG.warn("rebuilding {}: {}", fileOf(segment), DiskFault.reasonOf(cause));
            remove(segment);
        }
    }

    /** Deletes the files of segments that the log no longer has. */
    synchronized void segmentsRemoved() {
        if (!states.isEmpty()) {
            Set<Segment> present = new HashSet<>(segments.all());
            states.keySet().stream().filter(one -> !present.contains(one)).forEach(this::remove);
        }
    }

    /** Deletes the filters of batches that were truncated; to be called before the next append. */
    synchronized void truncated() {
        segmentsRemoved();
        Segment last = segments.all().getLast();
        State state = states.get(last);
        if (state != null) {
            FilterTable table = state.table;
            if (table != null && table.segmentBytes() <= last.extent().size()) {
                // A filter that is being built may have read the truncated batches.
                states.put(last, new State(table));
            } else {
                remove(last);
            }
        }
    }

    /** Deletes all filters, unless the log is closed. */
    public synchronized void clear() {
        if (!segments.isClosed()) {
            states.keySet().forEach(this::remove);
        }
    }

    /** Waits for a write that is under way, once the log is closed; no file is changed afterwards. */
    synchronized void closed() {
        states.clear();
    }

    private void remove(Segment segment) {
        states.remove(segment);
        delete(fileOf(segment));
    }

    private void delete(Path file) {
        try {
            files.delete(file);
        } catch (IOException e) {
            LOG.warn("{} cannot be deleted: {}", file, DiskFault.reasonOf(e));
        }
    }

    /** The size of the filters, and that of the batches without any. A file that was not read yet counts as missing. */
    public FilterStatus status() {
        long filterBytes = 0;
        long unfilteredBytes = 0;
        for (Segment segment : segments.all()) {
            State state = states.get(segment);
            FilterTable table = state == null ? null : state.table;
            filterBytes += table == null ? 0 : table.fileBytes();
            unfilteredBytes += Math.max(0, segment.extent().size() - (table == null ? 0 : table.segmentBytes()));
        }
        return new FilterStatus(filterBytes, unfilteredBytes);
    }
}
