package io.barnabas.log.segment;

import io.barnabas.log.rules.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Repairs what is left of a damaged log, so that it can be opened. Whole batches keep their offsets. Lost batches leave
 * gaps, as after compaction, and the log ends no earlier than it did, so that no offset is used twice. After a crash the
 * repair can be repeated.
 */
public final class LogSalvage {

    private static final int COPY_BYTES = 1 << 20;

    private final SegmentFiles files;
    private final Path directory;
    private final SpareBatches spares;
    private final List<Epoch> epochs = new ArrayList<>();
    private final List<Lost> lost = new ArrayList<>();
    private long next;
    private int epoch;

    /** The first offset of a leader's epoch. */
    public record Epoch(int epoch, long offset) {}

    /** Offsets whose records, if there were any, are lost. */
    public record Lost(long first, long last) {
        @Override
        public String toString() {
            return first == last ? "" + first : first + " to " + last;
        }
    }

    /**
     * The log after its repair.
     *
     * @param epochs oldest first
     */
    public record Outcome(long startOffset, long endOffset, List<Epoch> epochs, List<Lost> lost) {}

    /** A range of bytes of a segment file that is kept, and the batches that are inserted before it. */
    private record Piece(List<Pending> inserted, long position, long end) {}

    private LogSalvage(SegmentFiles files, Path directory, SpareBatches spares) {
        this.spares = spares;
        this.files = files;
        this.directory = directory;
    }

    /**
     * Repairs a log. All other files in its directory are deleted, as they describe the log before its damage.
     *
     * @param startOffset the log start offset, as far as that is known
     * @param endOffset the offset at which the log ended at least, as far as that is known
     */
    public static Outcome run(SegmentFiles files, Path directory, long startOffset, long endOffset, SpareBatches spares)
            throws IOException {
        return new LogSalvage(files, directory, spares).run(startOffset, endOffset, false);
    }

    /** Repairs a log that keeps its start offset: lost first segments leave a gap, as other segments do. */
    public static Outcome runKeepingStart(SegmentFiles files, Path directory, long startOffset, long endOffset)
            throws IOException {
        return new LogSalvage(files, directory, SpareBatches.NONE).run(startOffset, endOffset, true);
    }

    /** Whether a batch looks like those that fill a gap before the first remaining batch, where no epoch is known. */
    public static boolean isLeadingGap(BatchHeader batch) {
        return batch.recordCount() == 0
                && batch.equals(
                        Pending.empty(batch.baseOffset(), batch.lastOffset(), 0).header());
    }

    private Outcome run(long startOffset, long endOffset, boolean keepsStart) throws IOException {
        files.createDirectory(directory);
        new SwapRecovery(files, directory).runDespiteDamage();
        List<Long> bases = SegmentRecovery.bases(files, directory);
        next = bases.isEmpty() ? Math.max(startOffset, endOffset) : bases.getFirst();
        List<Pending> earlier = spares.forGap(startOffset, next, 0, Integer.MAX_VALUE);
        next = earlier.isEmpty() ? next : earlier.getFirst().header().baseOffset();
        next = keepsStart ? Math.min(next, startOffset) : next;
        long start = Math.max(startOffset, next);
        if (next > startOffset) {
            lost.add(new Lost(startOffset, next - 1));
        }
        for (int i = 0; i < bases.size(); i++) {
            fillTo(bases.get(i));
            keepWhole(bases.get(i), i + 1 < bases.size() ? bases.get(i + 1) : Long.MAX_VALUE);
        }
        fillTo(endOffset);
        for (Path file : files.list(directory)) {
            if (!SegmentRecovery.isSegment(file)) {
                files.delete(file);
            }
        }
        files.syncDirectory(directory);
        return new Outcome(start, Math.max(start, next), epochs, lost);
    }

    /** Keeps the whole batches of a segment that are in order and end before the next segment. */
    private void keepWhole(long base, long following) throws IOException {
        Path file = SegmentRecovery.fileOf(directory, base);
        List<Piece> pieces = new ArrayList<>();
        long size;
        try (SegmentWalk walk = new SegmentWalk(files.open(file))) {
            new UndamagedBatches(next, epoch, following, (batch, isMissing) -> keep(batch, isMissing, pieces))
                    .read(walk);
            size = walk.position();
        }
        boolean isUntouched = pieces.isEmpty() ? size == 0 : pieces.equals(List.of(new Piece(List.of(), 0, size)));
        if (!isUntouched) {
            Path draft = SwapRecovery.cleanedOf(directory, base);
            try (FileChannel from = files.open(file);
                    FileChannel to = files.open(draft)) {
                for (Piece piece : pieces) {
                    write(piece.inserted(), to);
                    copy(from, piece, to);
                }
                to.force(true);
            }
            replace(draft, file);
        }
    }

    private void keep(SegmentWalk.Batch batch, boolean isMissing, List<Piece> pieces) throws IOException {
        BatchHeader header = batch.header();
        List<Pending> inserted =
                isMissing ? spares.forGap(next, header.baseOffset(), epoch, header.partitionLeaderEpoch()) : List.of();
        inserted.forEach(spare -> advanceOver(spare.header(), true));
        advanceOver(header, isMissing);
        if (inserted.isEmpty() && !pieces.isEmpty() && pieces.getLast().end() == batch.position()) {
            Piece last = pieces.removeLast();
            pieces.add(new Piece(last.inserted(), last.position(), batch.end()));
        } else {
            pieces.add(new Piece(inserted, batch.position(), batch.end()));
        }
    }

    private void advanceOver(BatchHeader header, boolean isGapLost) {
        if (isGapLost && header.baseOffset() > next) {
            lost.add(new Lost(next, header.baseOffset() - 1));
        }
        if (epochs.isEmpty() || header.partitionLeaderEpoch() > epoch) {
            epoch = header.partitionLeaderEpoch();
            epochs.add(new Epoch(epoch, header.baseOffset()));
        }
        next = header.nextOffset();
    }

    private static void write(List<Pending> batches, FileChannel to) throws IOException {
        for (Pending batch : batches) {
            for (ByteBuffer bytes : batch.bytes()) {
                write(bytes.duplicate(), to);
            }
        }
    }

    private static void copy(FileChannel from, Piece piece, FileChannel to) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(COPY_BYTES);
        for (long at = piece.position(); at < piece.end(); at += buffer.limit()) {
            buffer.clear().limit((int) Math.min(COPY_BYTES, piece.end() - at));
            while (buffer.hasRemaining()) {
                if (from.read(buffer, at + buffer.position()) < 0) {
                    throw new IOException("a segment became shorter while it was read");
                }
            }
            write(buffer.flip(), to);
        }
    }

    private static void write(ByteBuffer bytes, FileChannel to) throws IOException {
        while (bytes.hasRemaining()) {
            to.write(bytes);
        }
    }

    /** Fills a gap between two segments with a further one, as segments must join. It has the spare batches of the gap. */
    private void fillTo(long offset) throws IOException {
        if (next >= offset) {
            return;
        }
        Path draft = SwapRecovery.cleanedOf(directory, next);
        Path file = SegmentRecovery.fileOf(directory, next);
        try (FileChannel to = files.open(draft)) {
            for (Pending spare : spares.forGap(next, offset, epoch, Integer.MAX_VALUE)) {
                skipTo(spare.header().baseOffset(), to);
                write(List.of(spare), to);
                advanceOver(spare.header(), false);
            }
            skipTo(offset, to);
            to.force(true);
        }
        replace(draft, file);
    }

    /** Writes batches without records for lost offsets. */
    private void skipTo(long offset, FileChannel to) throws IOException {
        if (next < offset) {
            lost.add(new Lost(next, offset - 1));
            write(Pending.gap(next, offset, epoch), to);
            next = offset;
        }
    }

    private void replace(Path draft, Path file) throws IOException {
        files.rename(draft, file);
        files.syncDirectory(directory);
    }
}
