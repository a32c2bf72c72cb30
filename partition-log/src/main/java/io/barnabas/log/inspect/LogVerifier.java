package io.barnabas.log.inspect;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.filter.FilterFile;
import io.barnabas.log.inspect.ReplicaPaths.SegmentPath;
import io.barnabas.log.replication.StartOffsetFile;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.SegmentFacts;
import io.barnabas.log.segment.DiskFault;
import io.barnabas.log.segment.LogNotes;
import io.barnabas.log.segment.SegmentWalk;
import io.barnabas.log.segment.SegmentWalk.Batch;
import io.barnabas.log.segment.SegmentWalk.Unreadable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks all files of a replica: CRCs, the order of offsets and epochs, names and sizes, that records can be decompressed,
 * and that index, snapshot and the log's own small files agree with the segments. Gaps of offsets within a segment are no
 * fault, as compaction leaves them; between two segments there must be none. Batches after the last snapshot that a crash
 * may have torn are a note only: the next start cuts them. So is a hole that the journal fills; the start cuts the log there
 * and writes the rest again, so nothing behind it is checked.
 */
public final class LogVerifier {

    private static final Pattern KNOWN = Pattern.compile(
            "start-offset(\\.tmp)?|aborted-transactions|clean-shutdown|(cleaned|removed)-offset|needs-repair|\\d{20}\\.snapshot|\\d+-\\d+\\.producers(\\.tmp)?|\\d{20}\\.log(\\.cleaned|\\.swap)?");

    private final ReplicaPaths replica;
    private final DurableState state;
    private final boolean inUse;
    private final Consumer<Finding> findings;
    private final LongConsumer progress;
    private final SnapshotCheck snapshot;
    private final DecompressionBudget decompression = DecompressionBudget.alone();
    private Optional<List<SegmentFacts>> closedWith = Optional.empty();
    private @Nullable IndexCheck index;
    private long batches;
    private long bytes;
    /** The offset of the first batch that the next start cuts off. */
    private long tornAt = Long.MAX_VALUE;

    /** The progress of reading one segment. */
    private static final class Reading {
        final SegmentPath segment;
        final boolean last;
        /** Whether the journal has the log from {@link #next} on, in place of what the segments have. */
        boolean replaced;

        long next;
        boolean begun;
        boolean misnamed;
        boolean whole = true;
        boolean sure = true;

        Reading(SegmentPath segment, boolean last) {
            this.segment = segment;
            this.last = last;
            this.next = segment.baseOffset();
        }
    }

    private int epoch = -1;

    /**
     * The amount of data that was checked.
     *
     * @param segments number of segment files
     * @param batches number of batches
     * @param bytes bytes of segment files
     * @param withIndex whether index entries were compared with them
     * @param journaledBatches number of further batches that only the journal has
     */
    public record Summary(int segments, long batches, long bytes, boolean withIndex, long journaledBatches) {}

    private LogVerifier(ReplicaPaths replica, DurableState state, Consumer<Finding> findings, LongConsumer progress)
            throws IOException {
        this.progress = progress;
        this.state = state;
        this.replica = replica;
        this.findings = findings;
        this.inUse = replica.isInUse();
        this.snapshot = new SnapshotCheck(replica, findings);
    }

    /**
     * Verifies the files of one replica, without the journal and the recovery point; {@link LogInspection} adds those.
     *
     * @param findings is given each finding, in the order of the files
     * @throws IOException when a directory cannot be read at all; a file that cannot be read is a finding
     */
    public static Summary verify(ReplicaPaths replica, Consumer<Finding> findings) throws IOException {
        return verify(replica, DurableState.UNKNOWN, findings, _ -> {});
    }

    /** @param progress is given the bytes of the replica's segments that have been read, after each batch */
    static Summary verify(ReplicaPaths replica, DurableState state, Consumer<Finding> findings, LongConsumer progress)
            throws IOException {
        return new LogVerifier(replica, state, findings, progress).run();
    }

    private Summary run() throws IOException {
        long start = Math.max(readSmallFiles(), state.point().getStartOffset());
        long journaledBatches = 0;
        List<SegmentPath> segments = replica.segmentFiles();
        boolean withIndex = openIndex();
        try {
            if (replica.only().isEmpty()) {
                checkStart(segments, start);
            }
            long end = start;
            boolean whole = true;
            for (int i = 0; i < segments.size(); i++) {
                Reading reading = read(segments.get(i), i + 1 < segments.size() ? segments.get(i + 1) : null);
                if (reading != null) {
                    end = reading.next;
                    whole = reading.whole && reading.sure;
                    if (reading.replaced) {
                        break;
                    }
                    if (!reading.last && reading.whole) {
                        checkJoin(reading, segments.get(i + 1));
                    }
                }
            }
            if (replica.only().isEmpty()) {
                JournalCheck.Replayed replayed = replica.journaled().isPresent()
                        ? JournalCheck.ofSetAside(replica.journaled().get(), Math.min(end, tornAt), findings)
                        : JournalCheck.run(replica, state, start, Math.min(end, tornAt), findings);
                journaledBatches = replayed.batches();
                if (whole) {
                    checkEnd(replayed.endOffset());
                }
            }
            if (index != null) {
                index.end(end);
            }
        } finally {
            if (index != null) {
                index.close();
            }
        }
        return new Summary(segments.size(), batches, bytes, withIndex, journaledBatches);
    }

    /** Checks the small files; returns the log start offset. */
    private long readSmallFiles() throws IOException {
        for (Path file : ReadOnlyFiles.INSTANCE.list(replica.segments())) {
            String name = file.getFileName().toString();
            if (FilterFile.isFilter(file)) {
                checkFilter(file);
            } else if (!KNOWN.matcher(name).matches()) {
                findings.accept(Finding.note(file, "not a log file; it is ignored"));
            } else if (name.endsWith(".tmp")) {
                findings.accept(Finding.note(file, "a leftover of an interrupted write; it is not used"));
            } else if (name.endsWith(".cleaned") || name.endsWith(".swap")) {
                findings.accept(Finding.note(
                        file,
                        inUse
                                ? "compaction is in progress"
                                : "compaction was interrupted; it continues at the next start"));
            }
        }
        if (!inUse && replica.only().isEmpty()) {
            closedWith = LogNotes.closedWith(ReadOnlyFiles.INSTANCE, replica.segments());
        }
        try {
            return StartOffsetFile.read(ReadOnlyFiles.INSTANCE, replica.segments())
                    .offset();
        } catch (IOException e) {
            findings.accept(Finding.damage(replica.segments().resolve("start-offset"), DiskFault.reasonOf(e)));
            return Long.MAX_VALUE;
        }
    }

    private void checkFilter(Path file) {
        // A running node may be writing or deleting it.
        if (!inUse) {
            try (FilterFile filters = new FilterFile(ReadOnlyFiles.INSTANCE.open(file))) {
                filters.verify();
            } catch (IOException e) {
                findings.accept(Finding.note(
                        file,
                        DiskFault.reasonOf(e)
                                + "; no record is affected, and the node rebuilds the file when it detects the fault"));
            }
        }
    }

    private boolean openIndex() throws IOException {
        if (replica.index().isEmpty()
                || replica.partitionId().isEmpty()
                || replica.only().isPresent()) {
            return false;
        }
        Path directory = replica.index().get();
        if (inUse) {
            findings.accept(
                    Finding.note(directory, "a running node has the index open, so its entries are not checked"));
            return false;
        }
        try {
            index = new IndexCheck(directory, replica.partitionId().get(), findings);
            return true;
        } catch (IOException e) {
            findings.accept(Finding.damage(directory, DiskFault.reasonOf(e)));
            return false;
        }
    }

    private void checkStart(List<SegmentPath> segments, long start) {
        if (segments.isEmpty()) {
            if (snapshot.offset() > start && !state.continuesAt(start)) {
                findings.accept(Finding.damage(
                        replica.segments(),
                        "there is no segment, though offsets below " + snapshot.offset() + " were durable"));
            }
            return;
        }
        SegmentPath first = segments.getFirst();
        if (first.baseOffset() > start && !(start == 0 && replica.isSetAside())) {
            findings.accept(new Finding(
                    Finding.Severity.DAMAGE,
                    first.file(),
                    -1,
                    start,
                    "the segments from offset " + start + " to " + (first.baseOffset() - 1)
                            + " are missing: the log was trimmed only to offset " + start));
        }
    }

    /** Checks a segment; returns null when a running node has deleted it meanwhile. */
    private @Nullable Reading read(SegmentPath segment, @Nullable SegmentPath following) throws IOException {
        Reading reading = new Reading(segment, following == null);
        try (SegmentWalk walk = new SegmentWalk(segment.file())) {
            if (index != null) {
                index.segment(segment.baseOffset());
            }
            for (SegmentWalk.Step step = walk.next(reading.next); step != null; step = walk.next(reading.next)) {
                if (isRestored(reading, step)) {
                    break;
                }
                switch (step) {
                    case Batch batch -> check(reading, batch, batch.end() == walk.size());
                    case Unreadable unreadable -> lost(reading, unreadable);
                }
                progress.accept(bytes + walk.position());
            }
            if (following != null && reading.next < following.baseOffset() && isRestorable(reading)) {
                restore(reading, walk.position(), "the segment ends before the next segment starts");
            }
            bytes += walk.position();
            checkSize(reading, walk.size());
            if (index != null) {
                index.segmentEnd(walk.position(), reading.next, reading.whole && reading.sure && !reading.replaced);
            }
        } catch (NoSuchFileException e) {
            if (inUse) {
                return null;
            }
            throw e;
        } catch (IOException e) {
            reading.whole = false;
            findings.accept(Finding.damage(segment.file(), "the file cannot be read: " + DiskFault.reasonOf(e)));
        }
        return reading;
    }

    /** Returns whether a step is a fault from which on the journal replaces the segments, and notes it if so. */
    private boolean isRestored(Reading reading, SegmentWalk.Step step) {
        if (step instanceof Batch batch && batch.bytes().isEmpty() && isRestorable(reading)) {
            restore(reading, batch.position(), SegmentWalk.wrongCrc(batch.header()));
        } else if (step instanceof Unreadable unreadable && isRestorable(reading)) {
            restore(reading, unreadable.position(), unreadable.fault());
        }
        return reading.replaced;
    }

    private boolean isRestorable(Reading reading) {
        return !reading.replaced
                && closedWith.isEmpty()
                && reading.next >= durableOffset()
                && state.continuesAt(reading.next);
    }

    private void restore(Reading reading, long position, String fault) {
        reading.replaced = true;
        findings.accept(new Finding(
                Finding.Severity.NOTE,
                reading.segment.file(),
                position,
                reading.next,
                fault + "; this can happen after a crash, and the next start restores the rest of the log from"
                        + " the journal"));
    }

    /** The offset below which the segments are known to have been synced. */
    private long durableOffset() {
        return Math.max(snapshot.offset(), state.point().getEndOffset());
    }

    private void lost(Reading reading, Unreadable unreadable) {
        reading.whole = reading.whole && !unreadable.toTheEnd();
        if (index != null) {
            index.unreadable();
        }
        boolean torn = unreadable.toTheEnd() && mayBeTorn(reading);
        if (torn) {
            tornAt = Math.min(tornAt, reading.next);
        }
        findings.accept(new Finding(
                torn ? Finding.Severity.NOTE : Finding.Severity.DAMAGE,
                reading.segment.file(),
                unreadable.position(),
                reading.next,
                unreadable.fault()
                        + (torn
                                ? "; this can happen after a crash, and the next start truncates the log"
                                        + " here, unless the data is known to have been durable"
                                : ", " + unreadable.bytes() + " bytes are lost")));
    }

    /** Whether the segment's next batch may be torn: beyond what was synced, and without a clean shutdown. */
    private boolean mayBeTorn(Reading reading) {
        return reading.last && closedWith.isEmpty() && reading.next >= durableOffset();
    }

    private void check(Reading reading, Batch batch, boolean atEnd) throws IOException {
        BatchHeader header = batch.header();
        batches++;
        if (batch.bytes().isEmpty()) {
            boolean torn = atEnd && mayBeTorn(reading);
            if (torn) {
                tornAt = Math.min(tornAt, reading.next);
            }
            findings.accept(new Finding(
                    torn ? Finding.Severity.NOTE : Finding.Severity.DAMAGE,
                    reading.segment.file(),
                    batch.position(),
                    header.baseOffset(),
                    SegmentWalk.wrongCrc(header)
                            + (torn
                                    ? "; this can happen after a crash, and the next start truncates the"
                                            + " log here, unless the data is known to have been durable"
                                    : "")));
        }
        checkOrder(reading, batch);
        long timestamp = header.recordCount() == 0 ? -1 : header.maxTimestamp();
        if (batch.bytes().isPresent()) {
            BatchContent content = BatchContent.of(header, batch.bytes().get(), decompression, record -> {});
            timestamp = content.maxTimestamp();
            content.fault().ifPresent(fault -> report(Finding.Severity.WARNING, reading, batch, fault));
        }
        if (!reading.misnamed) {
            snapshot.faultOf(header).ifPresent(fault -> damage(reading, batch, fault));
        }
        if (index != null) {
            index.batch(header, batch.position(), timestamp);
        }
    }

    private void checkOrder(Reading reading, Batch batch) {
        BatchHeader header = batch.header();
        if (!reading.begun && header.baseOffset() < reading.next) {
            reading.misnamed = true;
            damage(
                    reading,
                    batch,
                    "the file starts at offset " + header.baseOffset() + ", but its name has offset "
                            + reading.segment.baseOffset());
        } else if (header.baseOffset() < reading.next) {
            damage(
                    reading,
                    batch,
                    "found a batch at offset " + header.baseOffset() + " where offset " + reading.next
                            + " or higher was expected");
        }
        if (!reading.misnamed && header.partitionLeaderEpoch() < epoch) {
            damage(
                    reading,
                    batch,
                    "leader epoch " + header.partitionLeaderEpoch() + " follows the newer epoch " + epoch);
        }
        reading.begun = true;
        // Without a right CRC, the header does not tell reliably how far the batch reaches.
        reading.sure = batch.bytes().isPresent();
        reading.next = reading.sure ? header.nextOffset() : Math.max(reading.next, header.baseOffset()) + 1;
        epoch = header.partitionLeaderEpoch();
    }

    private void checkSize(Reading reading, long size) {
        closedWith.stream()
                .flatMap(List::stream)
                .filter(facts -> facts.baseOffset() == reading.segment.baseOffset() && facts.sizeInBytes() != size)
                .forEach(facts -> {
                    reading.whole = false;
                    findings.accept(new Finding(
                            Finding.Severity.DAMAGE,
                            reading.segment.file(),
                            Math.min(size, facts.sizeInBytes()),
                            reading.next,
                            "the file has " + size + " bytes, but had " + facts.sizeInBytes()
                                    + " when the log was closed"));
                });
    }

    private void checkJoin(Reading reading, SegmentPath following) {
        boolean mayReach = !reading.sure && reading.next < following.baseOffset();
        if (reading.misnamed || mayReach || reading.next == following.baseOffset()) {
            return;
        }
        String fault = reading.next < following.baseOffset()
                ? "offsets " + reading.next + " to " + (following.baseOffset() - 1) + " are missing before this segment"
                : "the previous segment extends to offset " + (reading.next - 1) + " and overlaps this segment";
        findings.accept(new Finding(Finding.Severity.DAMAGE, following.file(), 0, reading.next, fault));
    }

    private void checkEnd(long end) {
        closedWith.stream()
                .flatMap(List::stream)
                .filter(facts -> facts.baseOffset() >= end && facts.sizeInBytes() > 0)
                .forEach(facts -> findings.accept(Finding.damage(
                        replica.segments(),
                        "the segment of offset " + facts.baseOffset()
                                + " is missing, though it was there when the log was closed")));
        if (end < durableOffset()) {
            findings.accept(new Finding(
                    Finding.Severity.DAMAGE,
                    replica.segments(),
                    -1,
                    end,
                    "the log ends at offset " + end + " but offsets below " + durableOffset() + " were durable"));
        }
    }

    private void damage(Reading reading, Batch batch, String fault) {
        report(Finding.Severity.DAMAGE, reading, batch, fault);
    }

    private void report(Finding.Severity severity, Reading reading, Batch batch, String fault) {
        findings.accept(new Finding(
                severity,
                reading.segment.file(),
                batch.position(),
                batch.header().baseOffset(),
                fault));
    }
}
