package io.barnabas.net.raft;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The segments of the log that one follower still needs after Ratis has purged them. They are kept as open files. So they take
 * no heap, which Ratis needs for each entry of its log, and their disk space is freed when the process ends.
 */
final class KeptLog implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(KeptLog.class);

    /** The length of "RaftLog1", with which a segment begins. */
    private static final int HEADER_BYTES = 8;

    private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?(\\d+)(?:-\\d+)?");

    private final Path directory;

    /** By their first index. They follow each other without a gap, and Ratis has the entries after {@link #upTo}. */
    private final NavigableMap<Long, Segment> segments = new ConcurrentSkipListMap<>();

    private volatile long upTo = RaftLog.INVALID_LOG_INDEX;
    private @Nullable Cursor cursor;
    private boolean isClosed;

    /** Ratis begins a new segment with each term. */
    private record Segment(FileChannel file, long term) {}

    /** @param directory the directory of Ratis' segments */
    KeptLog(Path directory) {
        this.directory = directory;
    }

    /**
     * Keeps the segments with a range of entries as well, which must be on disk.
     *
     * @param terms the entries that Ratis still has; null for others
     */
    synchronized void keep(long from, long to, LongFunction<@Nullable TermIndex> terms) throws IOException {
        dropBefore(from);
        if (isClosed || from > to || segments.isEmpty() && terms.apply(Math.min(from + 1, to)) == null) {
            return;
        }
        // Ratis may rename its open segment during one of the two passes.
        for (int pass = 0; pass < 2; pass++) {
            NavigableMap<Long, Path> files = files();
            long start = Objects.requireNonNullElse(files.floorKey(from), from);
            for (Map.Entry<Long, Path> file :
                    files.subMap(start, true, to, true).entrySet()) {
                TermIndex first = terms.apply(file.getKey());
                if (first != null && !segments.containsKey(file.getKey())) {
                    open(file.getValue(), first);
                }
            }
        }
        upTo = to;
    }

    private void open(Path file, TermIndex first) throws IOException {
        try {
            segments.put(first.getIndex(), new Segment(FileChannel.open(file), first.getTerm()));
        } catch (NoSuchFileException e) {
            LOG.debug("{} was renamed", file, e);
        }
    }

    /** Never blocks. */
    boolean isEmpty() {
        return segments.isEmpty();
    }

    /** Returns the term of a kept entry; null for any other. Never blocks. */
    @Nullable
    TermIndex termIndex(long index) {
        Map.Entry<Long, Segment> segment = segments.floorEntry(index);
        return segment == null || index > upTo
                ? null
                : TermIndex.valueOf(segment.getValue().term(), index);
    }

    /** The disk space of the kept segments. */
    synchronized long bytes() throws IOException {
        long bytes = 0;
        for (Segment segment : segments.values()) {
            bytes += segment.file().size();
        }
        return bytes;
    }

    /** Estimates the size of the entries from an index to the end of the log, whether they are kept here or by Ratis. */
    synchronized long bytesBetween(long from, long end) throws IOException {
        NavigableMap<Long, Path> files = files();
        NavigableSet<Long> starts = new TreeSet<>(files.keySet());
        starts.addAll(segments.keySet());
        double bytes = 0;
        for (long start : starts) {
            long after = Objects.requireNonNullElse(starts.higher(start), end);
            if (after > Math.max(start, from)) {
                Segment segment = segments.get(start);
                long size =
                        segment != null ? segment.file().size() : Files.size(Objects.requireNonNull(files.get(start)));
                bytes += (double) size * (after - Math.max(start, from)) / (after - start);
            }
        }
        return Math.round(bytes);
    }

    /** Returns Ratis' segments by their first index. */
    private NavigableMap<Long, Path> files() throws IOException {
        NavigableMap<Long, Path> files = new TreeMap<>();
        try (Stream<Path> all = Files.list(directory)) {
            for (Path file : all.toList()) {
                Matcher name = SEGMENT.matcher(file.getFileName().toString());
                if (name.matches()) {
                    files.put(Long.parseLong(name.group(1)), file);
                }
            }
        }
        return files;
    }

    /** Reads an entry, which is fast for the same one or the next. After a failure, nothing is kept. */
    synchronized LogEntryProto get(long index) throws IOException {
        Map.Entry<Long, Segment> segment = segments.floorEntry(index);
        if (segment == null || index > upTo) {
            throw new IOException("entry " + index + " was purged");
        }
        try {
            if (cursor == null || cursor.first != segment.getKey() || cursor.next - 1 > index) {
                cursor = new Cursor(segment.getKey(), segment.getValue().file());
            }
            return cursor.advanceTo(index);
        } catch (IOException e) {
            dropAll();
            throw e;
        }
    }

    /** Frees the segments that a follower with the entries up to an index does not need. */
    synchronized void dropBefore(long index) {
        Long needed = segments.floorKey(index);
        if (index > upTo) {
            dropAll();
        } else if (needed != null) {
            drop(segments.headMap(needed, false));
        }
    }

    synchronized void dropAll() {
        drop(segments);
        cursor = null;
    }

    private static void drop(NavigableMap<Long, Segment> dropped) {
        for (var segment = dropped.pollFirstEntry(); segment != null; segment = dropped.pollFirstEntry()) {
            try {
                segment.getValue().file().close();
            } catch (IOException e) {
                LOG.debug("a segment that was only read cannot be closed", e);
            }
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        dropAll();
    }

    /** Reads the entries of a segment: each is its length, its bytes, and the CRC-32C of both. */
    private static final class Cursor {
        private final long first;
        private final DataInputStream in;
        private long next;
        private LogEntryProto last = LogEntryProto.getDefaultInstance();

        Cursor(long first, FileChannel file) throws IOException {
            this.first = first;
            this.next = first;
            this.in =
                    new DataInputStream(new BufferedInputStream(Channels.newInputStream(file.position(HEADER_BYTES))));
        }

        LogEntryProto advanceTo(long index) throws IOException {
            for (; next <= index; next++) {
                CRC32C crc = new CRC32C();
                LogEntryProto entry = LogEntryProto.parseDelimitedFrom(new CheckedInputStream(in, crc));
                if (entry == null || in.readInt() != (int) crc.getValue() || entry.getIndex() != next) {
                    throw new IOException("entry " + next + " of the purged log is damaged");
                }
                last = entry;
            }
            return last;
        }
    }
}
