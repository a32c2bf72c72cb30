package io.barnabas.log.compact;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.CleanPlan;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.SegmentFacts;
import io.barnabas.log.rules.TransactionMarker;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.log.segment.Compactable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts one log at a time.
 *
 * <pre>
 *   fill      the newest offset of each key, from where the last cleaning ended as far as the map has room
 *   rewrite   all segments from the log's start to there, without what the map's records supersede
 *   remember  how far this went, and go on from there with an empty map until the plan is done
 * </pre>
 *
 * <p>A crash loses at most the work of one pass: each segment is replaced in one step, and a pass that is done again
 * finds less to do. For one thread at a time.
 */
public final class LogCleaner {

    private static final Logger LOG = LoggerFactory.getLogger(LogCleaner.class);
    private static final int MAX_WARNED = 1_000;

    private final LongSupplier keyMapBytes;
    private final DecompressionBudget decompression;
    private final IoThrottle throttle;
    private final BooleanSupplier stopping;
    /** The names of the last logs for whose unreadable batches a warning was logged. */
    private final SequencedSet<String> warned = new LinkedHashSet<>();

    /**
     * @param keyMapBytes most memory for keys
     * @param decompression memory for decompressing batches and for rewriting them
     * @param stopping cleaning ends soon after this becomes true
     */
    public LogCleaner(
            long keyMapBytes, DecompressionBudget decompression, IoThrottle throttle, BooleanSupplier stopping) {
        this(() -> keyMapBytes, decompression, throttle, stopping);
    }

    /** Creates a cleaner that asks for its memory before each cleaning. */
    LogCleaner(
            LongSupplier keyMapBytes,
            DecompressionBudget decompression,
            IoThrottle throttle,
            BooleanSupplier stopping) {
        this.keyMapBytes = keyMapBytes;
        this.decompression = decompression;
        this.throttle = throttle;
        this.stopping = stopping;
    }

    /** Plans the cleaning of a log. */
    public static CleanPlan plan(CleanableLog log, long nowMs) {
        return plan(log, log.finalTo(), nowMs);
    }

    /** Plans the cleaning of a log as it will be possible after the log's next snapshot. */
    static CleanPlan planAfterSnapshot(CleanableLog log, long nowMs) {
        return plan(log, log.committedTo(), nowMs);
    }

    private static CleanPlan plan(CleanableLog log, long finalTo, long nowMs) {
        Compactable segments = log.segments();
        return CleanPlan.of(
                segments.facts(),
                segments.cleanedTo(),
                finalTo,
                nowMs,
                log.config().compaction());
    }

    /**
     * Cleans a log by a plan.
     *
     * @return empty when the log was trimmed, began anew or got a new follower meanwhile, so that a new plan is needed
     * @throws InterruptedIOException when the cleaner is stopping, or the log was closed or has begun to hold deletions
     * @throws IOException when a disk fails; segments cleaned so far stay clean
     */
    public Optional<Report> clean(CleanableLog log, CleanPlan plan, long nowMs) throws IOException {
        Tally tally = new Tally();
        LastOffsets lastOffsets = log.lastOffsets();
        Compactable.Reader reader = log.segments().reader();
        long from = plan.fromOffset();
        // No log has more keys than records.
        try (KeyMap keys = KeyMap.of(log.segments().records(from, plan.toOffset()), keyMapBytes.getAsLong())) {
            while (from < plan.toOffset()) {
                if (from > plan.fromOffset()) {
                    keys.clear();
                }
                Mapped mapped = fill(log, keys, reader, from, plan.toOffset());
                Pass pass = new Pass(log, reader, keys, mapped, lastOffsets, nowMs, tally);
                if (!pass.run()) {
                    return Optional.empty();
                }
                tally.passes++;
                remember(log, mapped.to());
                from = mapped.to();
            }
        }
        return Optional.of(tally.report(from));
    }

    private static void remember(CleanableLog log, long offset) throws IOException {
        boolean done = log.exclusively(() -> {
                    log.segments().cleanedTo(offset);
                    return true;
                })
                .orElse(false);
        if (!done) {
            throw stopped();
        }
    }

    /**
     * The part of the log whose keys are in the map.
     *
     * @param to records below are in the map
     * @param batchEnd end of the batch that holds the last of them
     */
    private record Mapped(long to, long batchEnd) {}

    private Mapped fill(CleanableLog log, KeyMap keys, Compactable.Reader reader, long from, long to)
            throws IOException {
        reader.seek(from);
        long mapped = from;
        while (mapped < to) {
            ByteBuffer piece = read(reader, to);
            if (!piece.hasRemaining()) {
                break;
            }
            for (ByteBuffer batch : batchesOf(piece)) {
                BatchHeader header = BatchHeader.parse(batch, 0);
                // Whole batches where possible, so that no batch needs two passes.
                if (keys.size() > 0 && header.recordCount() > keys.room()) {
                    return new Mapped(mapped, mapped);
                }
                long full = put(log, keys, batch, header, from);
                if (full >= 0) {
                    return new Mapped(full, header.nextOffset());
                }
                mapped = header.nextOffset();
            }
        }
        return new Mapped(to, to);
    }

    /** Adds the keys of a batch; returns the offset of the first record for which there is no room, or -1. */
    private long put(CleanableLog log, KeyMap keys, ByteBuffer batch, BatchHeader header, long from)
            throws IOException {
        if (header.isControl() || header.isTransactional() && log.isAborted(header)) {
            return -1;
        }
        try {
            return decompression.read(batch, header, records -> put(keys, records, from));
        } catch (UnreadableRecordsException e) {
            keys.drop();
            unreadable(log, header, e);
            return -1;
        }
    }

    private static long put(KeyMap keys, RecordStream records, long from) throws UnreadableRecordsException {
        while (records.next()) {
            if (records.offset() >= from && records.key(keys) >= 0 && !keys.put(records.offset())) {
                return records.offset();
            }
        }
        return -1;
    }

    private void unreadable(CleanableLog log, BatchHeader header, UnreadableRecordsException e) {
        if (warned.add(log.name())) {
            if (warned.size() > MAX_WARNED) {
                warned.removeFirst();
            }
            LOG.warn(
                    "{}: compaction skips the batch at offset {} and similar batches: {}",
                    log.name(),
                    header.baseOffset(),
                    e.getMessage());
        }
    }

    private ByteBuffer read(Compactable.Reader reader, long upperOffset) throws IOException {
        if (stopping.getAsBoolean()) {
            throw stopped();
        }
        ByteBuffer piece = reader.next(upperOffset);
        throttle.used(piece.remaining());
        return piece;
    }

    private static InterruptedIOException stopped() {
        return new InterruptedIOException("cleaning was stopped");
    }

    /** The sums of all passes. */
    private static final class Tally {
        private int passes;
        private long bytesRead;
        private long bytesWritten;
        private long bytesKept;
        private long recordsRead;
        private long recordsKept;
        private int segmentsBefore;
        private int segmentsAfter;

        Report report(long cleanedTo) {
            return new Report(
                    cleanedTo,
                    passes,
                    bytesRead,
                    bytesWritten,
                    bytesKept,
                    recordsRead,
                    recordsKept,
                    segmentsBefore,
                    segmentsAfter);
        }
    }

    /** Rewrites the segments with the keys that are in the map. */
    private final class Pass {

        private final CleanableLog log;
        private final Compactable.Reader reader;
        private final Mapped mapped;
        private final SupersededFilter filter;
        private final TransactionFilter transactions;
        private final Removals removals = new Removals();
        private final long nowMs;
        private final Tally tally;

        Pass(
                CleanableLog log,
                Compactable.Reader reader,
                KeyMap keys,
                Mapped mapped,
                LastOffsets lastOffsets,
                long nowMs,
                Tally tally) {
            this.log = log;
            this.reader = reader;
            this.mapped = mapped;
            this.filter = new SupersededFilter(
                    keys,
                    mapped.to(),
                    lastOffsets,
                    nowMs,
                    log.config().compaction().deleteRetentionMs(),
                    removals,
                    decompression,
                    (header, e) -> unreadable(log, header, e));
            this.transactions = new TransactionFilter(log, nowMs, removals);
            this.nowMs = nowMs;
            this.tally = tally;
        }

        /** Rewrites all segments; returns false when one could not be replaced. */
        boolean run() throws IOException {
            List<List<SegmentFacts>> groups = CleanPlan.groups(
                    log.segments().facts(), mapped.to(), log.config().segments().bytes());
            tally.segmentsBefore = groups.stream().mapToInt(List::size).sum();
            tally.segmentsAfter = groups.size();
            // From the oldest on: the time of a tombstone may only begin once no older value is left to be read.
            for (List<SegmentFacts> group : groups) {
                if (!rewrite(group)) {
                    return false;
                }
            }
            log.keptFrom(removals.firstKept());
            return true;
        }

        private boolean rewrite(List<SegmentFacts> group) throws IOException {
            long base = group.getFirst().baseOffset();
            long end = group.getLast().nextOffset();
            transactions.begin();
            removals.begin(log.removalLimit());
            long unchangedTo = group.size() == 1 ? unchangedTo(base, end) : base;
            if (unchangedTo >= end) {
                return true;
            }
            Optional<? extends Compactable.Rewrite> begun =
                    log.exclusively(() -> log.segments().replacement(base, end)).orElseThrow(LogCleaner::stopped);
            if (begun.isEmpty()) {
                return false;
            }
            try (Compactable.Rewrite replacement = begun.get()) {
                write(base, end, unchangedTo, replacement);
                replacement.finish();
                if (log.config().holdsDeletions()) {
                    throw stopped();
                }
                if (!transactions.removedMarkers().isEmpty()) {
                    // Before the markers are removed: a consumer that is told of an aborted transaction waits for its
                    // marker.
                    log.forgetAborted(transactions.removedMarkers());
                }
                if (!put(replacement)) {
                    return false;
                }
                replacement.index();
                return true;
            }
        }

        private boolean put(Compactable.Rewrite replacement) throws IOException {
            try {
                return log.exclusively(() -> log.replace(replacement, removals.removedTo()))
                        .orElseThrow(LogCleaner::stopped);
            } catch (InterruptedIOException e) {
                throw e;
            } catch (IOException | RuntimeException e) {
                log.failed("its compacted segments could not be put in place: " + e.getMessage(), e);
                throw e;
            }
        }

        /** The base offset of the first batch that would change; the end when none would. */
        private long unchangedTo(long base, long end) throws IOException {
            reader.seek(base);
            long records = 0;
            long bytes = 0;
            for (ByteBuffer piece = read(reader, end); piece.hasRemaining(); piece = read(reader, end)) {
                for (ByteBuffer batch : batchesOf(piece)) {
                    BatchHeader header = BatchHeader.parse(batch, 0);
                    boolean dirty = header.baseOffset() < mapped.batchEnd();
                    TransactionFilter.Fate fate = transactions.of(header);
                    if (dirty && changes(fate, batch, end)) {
                        return header.baseOffset();
                    }
                    records += header.recordCount();
                }
                bytes += piece.limit();
            }
            tally.bytesRead += bytes;
            tally.bytesKept += bytes;
            tally.recordsRead += records;
            tally.recordsKept += records;
            return end;
        }

        private void write(long base, long end, long unchangedTo, Compactable.Rewrite replacement) throws IOException {
            reader.seek(base);
            transactions.beginAgain();
            for (ByteBuffer piece = read(reader, end); piece.hasRemaining(); piece = read(reader, end)) {
                long before = replacement.sizeInBytes();
                for (ByteBuffer batch : batchesOf(piece)) {
                    BatchHeader header = BatchHeader.parse(batch, 0);
                    boolean dirty = header.baseOffset() >= unchangedTo && header.baseOffset() < mapped.batchEnd();
                    TransactionFilter.Fate fate = transactions.of(header);
                    ByteBuffer kept = dirty ? apply(fate, batch, header, end) : batch;
                    tally.recordsRead += header.recordCount();
                    if (kept.hasRemaining()) {
                        replacement.append(kept);
                        tally.recordsKept +=
                                BatchHeader.parse(kept, kept.position()).recordCount();
                    }
                }
                tally.bytesRead += piece.limit();
                tally.bytesWritten += replacement.sizeInBytes() - before;
                tally.bytesKept += replacement.sizeInBytes() - before;
                log.takeSpace(replacement.sizeInBytes() - before);
                throttle.used(replacement.sizeInBytes() - before);
            }
        }

        private boolean changes(TransactionFilter.Fate fate, ByteBuffer batch, long end) throws IOException {
            return switch (fate) {
                case OTHERS -> filter.changes(batch, end);
                case STAYS -> false;
                case STAYS_FOR_A_WHILE, GOES -> true;
            };
        }

        private ByteBuffer apply(TransactionFilter.Fate fate, ByteBuffer batch, BatchHeader header, long end)
                throws IOException {
            return switch (fate) {
                case OTHERS -> filter.apply(batch, end);
                case STAYS -> batch;
                case STAYS_FOR_A_WHILE ->
                    TransactionMarker.until(nowMs + log.config().compaction().deleteRetentionMs(), batch, header);
                case GOES -> filter.emptied(header, end);
            };
        }
    }

    private static List<ByteBuffer> batchesOf(ByteBuffer piece) {
        List<ByteBuffer> batches = new ArrayList<>();
        int at = 0;
        while (at < piece.limit()) {
            int size = BatchHeader.parse(piece, at).sizeInBytes();
            batches.add(piece.slice(at, size));
            at += size;
        }
        return batches;
    }

    /**
     * The result of cleaning a log.
     *
     * @param cleanedTo offset below which each key has one record left, tombstones aside
     * @param passes how often the key map was filled
     * @param bytesRead bytes of the segments that were read, rewritten or not
     * @param bytesWritten bytes of the new segments
     * @param bytesKept bytes of the new segments, and of those that were read and left unchanged
     * @param recordsRead records in the segments that were read
     * @param recordsKept records that were kept
     * @param segmentsBefore number of segments at the beginning of the last pass
     * @param segmentsAfter number of segments that the last pass has left of them
     */
    public record Report(
            long cleanedTo,
            int passes,
            long bytesRead,
            long bytesWritten,
            long bytesKept,
            long recordsRead,
            long recordsKept,
            int segmentsBefore,
            int segmentsAfter) {}
}
