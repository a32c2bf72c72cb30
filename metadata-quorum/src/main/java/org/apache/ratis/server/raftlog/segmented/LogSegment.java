package org.apache.ratis.server.raftlog.segmented;

import io.barnabas.metadata.PackedEntries;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogEntryHeader;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.Preconditions;
import org.apache.ratis.util.SizeInBytes;

/**
 * One file of the Raft log. Stands in for Ratis' class of this name, which takes about 400 bytes of heap for each cached entry and
 * 200 for each other one, and counts only their serialized size. This class has no object for an entry. It indexes blocks
 * of entries, and caches them serialized, so the size that it reports is the heap that it takes.
 *
 * <p>A segment is cached from its creation until Ratis evicts it, since its file may be incomplete until then. Afterwards, and
 * for a closed segment that a start has found, readers get one block at a time from the file. The files are those of Ratis, and
 * any damage is an error, whatever the {@link CorruptionPolicy}.
 */
public final class LogSegment {

    /** Orders a segment relative to an index, for a binary search in either order of arguments. */
    static final Comparator<Object> SEGMENT_TO_INDEX_COMPARATOR = (left, right) -> left instanceof LogSegment segment
            ? segment.compareTo((Long) right)
            : -((LogSegment) right).compareTo((Long) left);

    /** The purposes for which Ratis asks. They differ only for entries with state machine data, which Barnabas does not use. */
    enum Op {
        CHECK_SEGMENT_FILE_FULL,
        WRITE_CACHE_WITH_STATE_MACHINE_CACHE,
        WRITE_CACHE_WITHOUT_STATE_MACHINE_CACHE
    }

    /** The handle of an entry, made on demand. */
    final class LogRecord {

        private final TermIndex termIndex;

        private LogRecord(TermIndex termIndex) {
            this.termIndex = termIndex;
        }

        TermIndex getTermIndex() {
            return termIndex;
        }

        /** Ratis asks only for the entries that it is about to commit, which are cached except after a start. */
        LogEntryHeader getLogEntryHeader() {
            try {
                return LogEntryHeader.valueOf(loadCache(this));
            } catch (RaftLogIOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private final RaftStorage storage;
    private final SizeInBytes maxOpSize;
    private final long startIndex;
    private final List<Block> blocks = new ArrayList<>();
    private volatile long endIndex;
    private volatile boolean isOpen = true;
    private volatile boolean isCached;
    private volatile long fileSize = SegmentedRaftLogFormat.getHeaderLength();

    private LogSegment(RaftStorage storage, long startIndex, SizeInBytes maxOpSize, boolean isCached) {
        this.storage = storage;
        this.maxOpSize = maxOpSize;
        this.startIndex = startIndex;
        this.endIndex = startIndex - 1;
        this.isCached = isCached;
    }

    static LogSegment newOpenSegment(
            RaftStorage storage, long start, SizeInBytes maxOpSize, SegmentedRaftLogMetrics metrics) {
        return new LogSegment(storage, start, maxOpSize, true);
    }

    /** Indexes a file at a start. Returns null for a file without entries, which is deleted. */
    static LogSegment loadSegment(
            RaftStorage storage,
            File file,
            LogSegmentStartEnd range,
            SizeInBytes maxOpSize,
            boolean keepEntryInCache,
            Consumer<LogEntryProto> reader,
            SegmentedRaftLogMetrics metrics)
            throws IOException {
        LogSegment segment = new LogSegment(storage, range.getStartIndex(), maxOpSize, range.isOpen());
        Consumer<LogEntryProto> append = segment::append;
        readSegmentFile(
                file,
                range,
                maxOpSize,
                CorruptionPolicy.EXCEPTION,
                metrics,
                reader == null ? append : append.andThen(reader));
        if (!segment.hasEntries()) {
            FileUtils.deleteFile(file);
            return null;
        }
        if (!range.isOpen()) {
            if (segment.endIndex != range.getEndIndex()) {
                throw new IOException(file + " ends after entry " + segment.endIndex);
            }
            segment.close();
        }
        if (file.length() > segment.fileSize) {
            // The rest was preallocated.
            FileUtils.truncateFile(file, segment.fileSize);
        }
        return segment;
    }

    /** Passes each entry of a file to a reader, and returns their number. */
    public static int readSegmentFile(
            File file,
            LogSegmentStartEnd range,
            SizeInBytes maxOpSize,
            CorruptionPolicy policy,
            SegmentedRaftLogMetrics metrics,
            Consumer<LogEntryProto> reader)
            throws IOException {
        int count = 0;
        try (SegmentedRaftLogInputStream in = new SegmentedRaftLogInputStream(file, range, maxOpSize, metrics)) {
            for (LogEntryProto entry = in.nextEntry(); entry != null; entry = in.nextEntry()) {
                reader.accept(entry);
                count++;
            }
        }
        return count;
    }

    /** Returns the size of an entry in the file. */
    static long getEntrySize(LogEntryProto entry, Op op) {
        return sizeInFile(entry);
    }

    private static int sizeInFile(LogEntryProto entry) {
        int size = LogProtoUtils.removeStateMachineData(entry).getSerializedSize();
        return CodedOutputStream.computeUInt32SizeNoTag(size) + size + Integer.BYTES;
    }

    void appendToOpenSegment(LogEntryProto entry, Op op, boolean verifyEntryIndex) {
        append(entry);
    }

    private synchronized void append(LogEntryProto entry) {
        Preconditions.assertTrue(isOpen, () -> this + " is closed");
        verifyEntryIndex(entry.getIndex());
        int size = sizeInFile(entry);
        Block last = blocks.isEmpty() ? null : blocks.getLast();
        if (last == null || last.term != entry.getTerm() || fileSize - last.fileOffset + size > Block.BYTES) {
            trimLastBlock();
            last = new Block(entry, fileSize, isCached ? new PackedEntries() : null);
            blocks.add(last);
        }
        if (isCached) {
            last.cached.add(entry);
        }
        last.lastIndex = entry.getIndex();
        fileSize += size;
        endIndex = entry.getIndex();
    }

    private void trimLastBlock() {
        if (isCached && !blocks.isEmpty()) {
            blocks.getLast().cached.trim();
        }
    }

    void verifyEntryIndex(long index) {
        Preconditions.assertSame(endIndex + 1, index, "the index of the next entry");
    }

    /** Returns null if the entry is not in this segment. */
    LogRecord getLogRecord(long index) {
        Block block = blockOf(index);
        return block == null ? null : new LogRecord(TermIndex.valueOf(block.term, index));
    }

    /** Returns null if the segment is empty. */
    synchronized TermIndex getLastTermIndex() {
        return hasEntries() ? TermIndex.valueOf(blocks.getLast().term, endIndex) : null;
    }

    /** Returns null if the entry is not in this segment. */
    private synchronized Block blockOf(long index) {
        if (!containsIndex(index)) {
            return null;
        }
        int low = 0;
        int high = blocks.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (blocks.get(middle).firstIndex <= index) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return blocks.get(low);
    }

    /** Returns null if the entry is not in the heap. */
    LogEntryProto getEntryFromCache(TermIndex termIndex) {
        Block block = blockOf(termIndex.getIndex());
        PackedEntries entries = block == null ? null : block.inHeap();
        return entries == null ? null : entries.get(block.positionOf(termIndex.getIndex()));
    }

    /** Returns an entry, from the file if necessary. It holds no lock meanwhile, since heartbeats must not wait for the disk. */
    LogEntryProto loadCache(LogRecord record) throws RaftLogIOException {
        long index = record.getTermIndex().getIndex();
        try {
            Block block = blockOf(index);
            PackedEntries entries = block == null ? null : entriesOf(block);
            if (entries == null || !containsIndex(index)) {
                throw new IOException("it has been truncated");
            }
            return entries.get(block.positionOf(index));
        } catch (IOException e) {
            throw new RaftLogIOException("entry " + index + " of " + getFile() + " cannot be read: " + e, e);
        }
    }

    private PackedEntries entriesOf(Block block) throws IOException {
        PackedEntries entries = block.inHeap();
        if (entries != null) {
            return entries;
        }
        entries = new PackedEntries();
        try (SegmentedRaftLogReader reader = openFile()) {
            reader.skipFully(block.fileOffset);
            for (long index = block.firstIndex; index <= block.lastIndex; index++) {
                LogEntryProto entry = reader.readEntry();
                if (entry != null && entry.getIndex() == index && entry.getTerm() == block.term) {
                    entries.add(entry);
                } else if (containsIndex(index)) {
                    throw new IOException("the file lacks entry " + index);
                } else {
                    // The segment has been truncated.
                    break;
                }
            }
        }
        block.lastRead = new WeakReference<>(entries);
        return entries;
    }

    /** Opens the file. It gets the name of a truncated segment some time after {@link #truncate}. */
    private SegmentedRaftLogReader openFile() throws IOException {
        try {
            return SegmentedRaftLogReader.newInstance(getFile(), maxOpSize, null);
        } catch (NoSuchFileException e) {
            File file = LogSegmentPath.getLogSegmentPaths(storage).stream()
                    .filter(path -> path.getStartEnd().getStartIndex() == startIndex)
                    .map(path -> path.getPath().toFile())
                    .findAny()
                    .orElseGet(this::getFile);
            try {
                return SegmentedRaftLogReader.newInstance(file, maxOpSize, null);
            } catch (NoSuchFileException renamed) {
                return SegmentedRaftLogReader.newInstance(getFile(), maxOpSize, null);
            }
        }
    }

    /** Removes the entries from an index on, and closes the segment. */
    synchronized void truncate(long fromIndex) {
        Preconditions.assertTrue(containsIndex(fromIndex), () -> this + " lacks entry " + fromIndex);
        Block block = blockOf(fromIndex);
        long size = block.fileOffset;
        try {
            PackedEntries entries = entriesOf(block);
            for (int i = 0; i < block.positionOf(fromIndex); i++) {
                size += sizeInFile(entries.get(i));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(this + " cannot be truncated", e);
        }
        blocks.removeIf(later -> later.firstIndex >= fromIndex);
        fileSize = size;
        endIndex = fromIndex - 1;
        close();
    }

    synchronized void close() {
        trimLastBlock();
        isOpen = false;
    }

    synchronized void clear() {
        blocks.clear();
        isCached = false;
        endIndex = startIndex - 1;
    }

    synchronized void evictCache() {
        isCached = false;
        blocks.forEach(block -> block.cached = null);
    }

    boolean hasCache() {
        return isCached;
    }

    /** Returns the heap that the cached entries take. */
    synchronized long getTotalCacheSize() {
        return isCached
                ? blocks.stream().mapToLong(block -> block.cached.heapBytes()).sum()
                : 0;
    }

    long getTotalFileSize() {
        return fileSize;
    }

    File getFile() {
        return LogSegmentStartEnd.valueOf(startIndex, endIndex, isOpen).getFile(storage);
    }

    long getStartIndex() {
        return startIndex;
    }

    long getEndIndex() {
        return endIndex;
    }

    boolean isOpen() {
        return isOpen;
    }

    int numOfEntries() {
        return Math.toIntExact(endIndex - startIndex + 1);
    }

    boolean hasEntries() {
        return endIndex >= startIndex;
    }

    private boolean containsIndex(long index) {
        return compareTo(index) == 0;
    }

    private int compareTo(long index) {
        return endIndex < index ? -1 : startIndex > index ? 1 : 0;
    }

    @Override
    public String toString() {
        return isOpen ? "log_inprogress_" + startIndex : "log_" + startIndex + "-" + endIndex;
    }

    /** Adjacent entries of one term: one large entry, or as many as fit into {@link #BYTES} of the file. */
    private static final class Block {

        private static final int BYTES = 64 << 10;
        private static final WeakReference<PackedEntries> UNREAD = new WeakReference<>(null);

        private final long firstIndex;
        private final long term;
        private final long fileOffset;
        private volatile long lastIndex;

        /** Null unless the segment is cached. */
        private volatile PackedEntries cached;

        /** Serves a reader until the next collection, so that no number of readers takes live heap. */
        private volatile WeakReference<PackedEntries> lastRead = UNREAD;

        private Block(LogEntryProto first, long fileOffset, PackedEntries cached) {
            this.firstIndex = first.getIndex();
            this.term = first.getTerm();
            this.fileOffset = fileOffset;
            this.cached = cached;
        }

        private int positionOf(long index) {
            return (int) (index - firstIndex);
        }

        /** Returns null if the entries have to be read. */
        private PackedEntries inHeap() {
            PackedEntries entries = cached;
            return entries != null ? entries : lastRead.get();
        }
    }
}
