package io.barnabas.log.segment;

import io.barnabas.log.index.IndexEntry;
import io.barnabas.log.index.IndexSink;
import io.barnabas.log.index.SegmentMark;
import io.barnabas.log.rules.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * Opens the segment files of a log and finds where its whole batches end. Batches below the recovery offset were made
 * durable before: only their headers are checked, and a fault among them is an error. From the recovery offset on each batch
 * must follow the one before and have the right CRC. At the first that does not the log is cut, since a crash may have left
 * anything there, unless the batch is known to have been durable. Segments join without a gap, while compaction leaves gaps
 * within one.
 */
final class SegmentRecovery {

    private static final Pattern NAME = Pattern.compile("(\\d{20})\\.log");
    private static final int CHUNK = 1 << 16;

    private final SegmentFiles files;
    private final Path directory;
    private final SegmentLogConfig config;
    private final IndexSink index;
    private final long recoveryOffset;
    private final long durableOffset;
    private final List<Segment> segments = new ArrayList<>();
    private ByteBuffer chunk = ByteBuffer.allocate(0);
    private List<Path> found = List.of();
    private long batchesChecked;
    private Optional<Report.Cut> cut = Optional.empty();
    private Optional<CleanShutdown> clean = Optional.empty();

    SegmentRecovery(
            SegmentFiles files,
            Path directory,
            SegmentLogConfig config,
            IndexSink index,
            long recoveryOffset,
            long durableOffset) {
        this.files = files;
        this.directory = directory;
        this.config = config;
        this.index = index;
        this.recoveryOffset = recoveryOffset;
        this.durableOffset = durableOffset;
    }

    static Path fileOf(Path directory, long baseOffset) {
        String digits = Long.toString(baseOffset);
        return directory.resolve("0".repeat(20 - digits.length()) + digits + ".log");
    }

    /** Returns the open segments, oldest first; none when the directory has none. */
    List<Segment> run() throws IOException {
        found = files.list(directory);
        if (found.isEmpty()) {
            forgetIndexBeyondEnd();
            return segments;
        }
        new SwapRecovery(files, directory).run();
        List<Long> bases = bases(files, directory);
        boolean marked = readCleanShutdown(bases);
        try {
            for (int i = 0; i < bases.size() && cut.isEmpty(); i++) {
                recover(bases, i);
            }
            forgetIndexBeyondEnd();
            if (marked) {
                CleanShutdown.remove(files, directory);
            }
        } catch (IOException | RuntimeException e) {
            for (Segment segment : segments) {
                segment.file().release();
            }
            throw e;
        }
        return segments;
    }

    /** Reads the file of a clean shutdown; returns whether there is one to remove, valid or not. */
    private boolean readCleanShutdown(List<Long> bases) throws IOException {
        Optional<CleanShutdown> read = CleanShutdown.read(files, directory);
        if (read.isPresent() && read.get().isOf(directory, bases)) {
            clean = read;
        }
        return CleanShutdown.exists(files, directory);
    }

    /** The files that the directory had before the recovery. */
    List<Path> found() {
        return found;
    }

    Report report() {
        return new Report(clean.isPresent(), batchesChecked, cut);
    }

    static boolean isSegment(Path file) {
        return NAME.matcher(file.getFileName().toString()).matches();
    }

    /** The base offsets in the names of a directory's segment files, in order. */
    static List<Long> bases(SegmentFiles files, Path directory) throws IOException {
        return files.list(directory).stream()
                .map(file -> NAME.matcher(file.getFileName().toString()))
                .filter(Matcher::matches)
                .map(name -> Long.parseLong(name.group(1)))
                .sorted()
                .toList();
    }

    private void recover(List<Long> bases, int i) throws IOException {
        long base = bases.get(i);
        Path path = fileOf(directory, base);
        long expected = segments.isEmpty() ? base : segments.getLast().extent().nextOffset();
        if (base != expected) {
            String gap = "the preceding log ends at offset " + expected;
            if (expected < durableOffset) {
                throw new CorruptLogException(path, 0, gap);
            }
            Segment last = segments.getLast();
            cut(last, last.extent(), sizes(bases, i), gap);
            deleteFrom(bases, i);
            return;
        }
        SegmentFile file = new SegmentFile(files, path);
        Segment segment = new Segment(base, file, index, config, Extent.empty(base), firstAppendMs(path, base));
        segments.add(segment);
        file.closeWhenCold();
        long size = file.size();
        long nextBase = i + 1 < bases.size() ? bases.get(i + 1) : Long.MAX_VALUE;
        if (size > 0) {
            segment.lastAppendedAt(lastAppendMs(segment, nextBase));
        }
        if (clean.isPresent()) {
            segment.resume(clean.get().extentOf(base, path, size));
            segment.entries().startAt(size);
            believeMark(segment, size, nextBase);
            return;
        }
        if (index.restoredLater() && nextBase < recoveryOffset && isBelieved(segment, size, nextBase)) {
            return;
        }
        Extent whole =
                segment.startFor(Math.min(recoveryOffset, nextBase) - 1, new Extent(size, Long.MAX_VALUE, -1, -1));
        segment.entries().startAt(whole.size());
        boolean complete = whole.size() == 0
                || index.markOf(base)
                        .filter(mark -> !mark.closed() || isBorneOut(mark, size, nextBase))
                        .isPresent();
        SegmentIndex.State begun = segment.entries().state();
        Optional<String> fault = Optional.empty();
        HeaderCursor cursor = new HeaderCursor(file, whole.size(), size);
        while (fault.isEmpty() && whole.size() < size) {
            fault = faultOfNext(file, cursor, whole, size);
            if (fault.isEmpty()) {
                // Not the end: a batch without a fault comes next.
                BatchHeader header = Objects.requireNonNull(cursor.next());
                segment.dueEntry(whole, header).ifPresent(index::restore);
                whole = segment.plus(whole, header);
            }
        }
        boolean isSpace = fault.isPresent()
                && whole.nextOffset() >= durableOffset
                && SpaceAhead.isAll(file::read, whole.size(), size);
        if (fault.isPresent() && !isSpace) {
            if (whole.nextOffset() < durableOffset) {
                throw new CorruptLogException(path, whole.size(), fault.get());
            }
            cut(segment, whole, size - whole.size() + sizes(bases, i + 1), fault.get());
            deleteFrom(bases, i + 1);
        } else {
            segment.resume(whole, size);
        }
        if (whole.nextOffset() >= recoveryOffset) {
            // A process that crashed may have left batches, or the file's size, in the page cache only.
            segment.touch();
        }
        if (complete) {
            segment.entries().completed(begun, segment.extent());
        }
        if (i + 1 < bases.size() && cut.isEmpty()) {
            segment.trim();
            segment.seal();
        }
    }

    /** The file's modification time, as in Kafka. Compaction renews that, so the beginning of the next segment limits it. */
    private long lastAppendMs(Segment segment, long nextBase) throws IOException {
        long firstMs = segment.facts().firstAppendMs();
        long modifiedMs = Math.max(firstMs, files.modifiedMs(segment.file().path()));
        long nextMs = nextBase == Long.MAX_VALUE ? modifiedMs : firstAppendMs(fileOf(directory, nextBase), nextBase);
        // An empty segment has no time.
        return nextMs > firstMs ? Math.min(modifiedMs, nextMs) : modifiedMs;
    }

    private long firstAppendMs(Path path, long base) throws IOException {
        return clean.isPresent() ? clean.get().firstAppendMs(base) : files.createdMs(path);
    }

    /**
     * Avoids reading a closed segment that was durable before. Its extent is taken from its mark in the index, or else from
     * the file's size and the next segment's base offset; then the segment is read later, when its index entries are
     * restored.
     */
    private boolean isBelieved(Segment segment, long size, long nextBase) throws IOException {
        SegmentIndex.State now = segment.entries().state();
        Optional<SegmentMark> mark = index.markOf(segment.baseOffset()).filter(SegmentMark::closed);
        if (mark.isPresent()) {
            if (!isBorneOut(mark.get(), size, nextBase)) {
                return false;
            }
            segment.resume(Extent.of(mark.get()));
            segment.entries().completeSince(now, true);
            return true;
        }
        HeaderCursor cursor = new HeaderCursor(segment.file(), 0, size);
        Optional<BatchHeader> first = cursor.peek();
        if (first.isEmpty() || cursor.faultOf(first.get()).isPresent()) {
            return false;
        }
        segment.resume(Extent.unread(size, nextBase));
        segment.seal();
        return true;
    }

    /** Uses a segment's mark in the index to tell whether all its entries are there; its extent is known already. */
    private void believeMark(Segment segment, long size, long nextBase) {
        SegmentIndex.State now = segment.entries().state();
        boolean closed = nextBase < Long.MAX_VALUE;
        boolean complete = index.markOf(segment.baseOffset())
                .filter(mark -> closed ? isBorneOut(mark, size, nextBase) : !mark.closed())
                .isPresent();
        if (complete) {
            segment.entries().completeSince(now, closed);
        } else if (closed) {
            segment.seal();
        }
    }

    private static boolean isBorneOut(SegmentMark mark, long size, long nextBase) {
        return mark.size() == size && mark.nextOffset() == nextBase;
    }

    private Optional<String> faultOfNext(SegmentFile file, HeaderCursor cursor, Extent whole, long size)
            throws IOException {
        Optional<BatchHeader> next = cursor.peek();
        if (next.isEmpty()) {
            return Optional.of("only " + (size - whole.size()) + " bytes are left, too few for a batch header");
        }
        BatchHeader header = next.get();
        Optional<String> fault = cursor.faultOf(header);
        if (fault.isPresent()) {
            return fault;
        }
        if (header.baseOffset() < whole.nextOffset()) {
            return Optional.of("found a batch at offset " + header.baseOffset() + " where offset " + whole.nextOffset()
                    + " or higher was expected");
        }
        if (header.baseOffset() >= recoveryOffset) {
            batchesChecked++;
            if (crcOf(file, whole.size(), header.sizeInBytes()) != header.crc()) {
                return Optional.of("the CRC of the batch at offset " + header.baseOffset() + " is wrong");
            }
        }
        return Optional.empty();
    }

    /** Computes a batch's CRC in chunks: before the CRC is checked, the size may be wrong by a gigabyte. */
    private int crcOf(SegmentFile file, long position, int size) throws IOException {
        if (chunk.capacity() < Math.min(CHUNK, size)) {
            chunk = ByteBuffer.allocate((int) Math.min(CHUNK, 2L * size));
        }
        CRC32C crc = new CRC32C();
        long at = position + BatchHeader.ATTRIBUTES_AT;
        long end = position + size;
        while (at < end) {
            chunk.clear().limit((int) Math.min(CHUNK, end - at));
            int read = file.read(chunk, at);
            if (read <= 0) {
                throw new CorruptLogException(file.path(), at, "the file became shorter while it was read");
            }
            crc.update(chunk.flip());
            at += read;
        }
        return (int) crc.getValue();
    }

    private void cut(Segment segment, Extent whole, long droppedBytes, String reason) throws IOException {
        segment.truncateTo(whole);
        cut = Optional.of(
                new Report.Cut(segment.file().path(), whole.size(), whole.nextOffset(), droppedBytes, reason));
    }

    private void deleteFrom(List<Long> bases, int first) throws IOException {
        for (int i = bases.size() - 1; i >= first; i--) {
            files.delete(fileOf(directory, bases.get(i)));
        }
        files.syncDirectory(directory);
    }

    private long sizes(List<Long> bases, int first) throws IOException {
        long sum = 0;
        for (int i = first; i < bases.size(); i++) {
            SegmentFile file = new SegmentFile(files, fileOf(directory, bases.get(i)));
            sum += file.size();
            file.release();
        }
        return sum;
    }

    /**
     * Truncates the index, which may have entries of batches that were cut, or that the file system has lost in a power
     * failure.
     */
    private void forgetIndexBeyondEnd() {
        long end = segments.isEmpty() ? 0 : segments.getLast().extent().nextOffset();
        Optional<IndexEntry> last = index.floor(Long.MAX_VALUE);
        if (last.isPresent() && last.get().offset() >= end) {
            index.truncate(end);
        }
    }

    /**
     * The result of opening a log.
     *
     * @param clean whether the log was shut down cleanly, so that no batch was checked
     * @param batchesChecked batches whose CRC was computed
     * @param cut the end that was cut off, empty when all was whole
     */
    public record Report(boolean clean, long batchesChecked, Optional<Cut> cut) {

        /**
         * The end of a log that was cut off.
         *
         * @param file the segment file that was shortened
         * @param position its new size
         * @param offset the log's new end offset
         * @param droppedBytes bytes removed from this and later files
         * @param reason the fault at that position
         */
        public record Cut(Path file, long position, long offset, long droppedBytes, String reason) {}
    }
}
