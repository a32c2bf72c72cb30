package io.barnabas.net.feature.copy.link.reverse.rules;

import io.barnabas.net.feature.copy.link.reverse.rules.DivergentTail.Agreement;
import io.barnabas.net.feature.copy.mirror.rules.Overlap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the {@link DivergentTail} of one partition, and saves its lost records.
 *
 * <p>Saving keeps no state. Each pass first reads the lost topic to learn which records it has, and then appends the others at the
 * offset where that read ended. So a record is saved once, also after a crash or while a former leader of the quorum still works.
 * A pass that finds nothing to append is the verification.
 */
final class TailSaver {

    private final ReverseSteps steps;
    private final TopicPartition partition;
    private final Fork fork;
    private final long end;
    private final LogCursor old;
    private final LogCursor primary;

    /** The offset of the last equal record that {@link #firstMismatch} has passed in its latest call, or -1. */
    private long lastEqual;

    /** @param end the end of the committed records on the old cluster */
    TailSaver(ReverseSteps steps, TopicPartition partition, Fork fork, long end) {
        this.steps = steps;
        this.partition = partition;
        this.fork = fork;
        this.end = end;
        this.old = new LogCursor(steps.old(partition), end);
        this.primary = new LogCursor(steps.primary(partition), 0);
    }

    /** Returns the tail, and changes nothing. */
    DivergentTail preview() throws IOException {
        return count(locate(), _ -> {});
    }

    /**
     * Returns the tail after each of its lost records was read back from the lost topic.
     *
     * @param batchBytes the size above which a batch has only one record
     */
    DivergentTail save(long batchBytes) throws IOException {
        DivergentTail located = locate();
        if (located.isEmpty()) {
            return located;
        }
        while (true) {
            Pass pass = new Pass(located.from(), batchBytes);
            DivergentTail tail = count(located, pass::require);
            pass.flush();
            if (!pass.hasAppended) {
                return tail;
            }
        }
    }

    /** Finds the offset below which both logs agree. The fork offset is only the place where the search begins. */
    private DivergentTail locate() throws IOException {
        long expected = Math.min(fork.offset(), end);
        if (end == 0) {
            return new DivergentTail(0, 0, 0, 0, Agreement.EQUAL);
        }
        long lowest = Math.max(0, expected - Overlap.OFFSETS);
        Log.Chunk there = primary.chunkAt(lowest);
        long oldStart = old.chunkAt(lowest).start();
        long start = Math.max(oldStart, there.start());
        long from = Math.min(expected, there.end());
        // The logs agree below this offset. Without an equal record, none of the old log is known to agree.
        long proven = oldStart;
        // The window grows so that a long difference needs few reads.
        for (long window = Overlap.OFFSETS; from > start; window *= 2) {
            long mismatch = firstMismatch(Math.max(start, from - window), from, fork.isCompacted());
            if (mismatch == from && lastEqual >= 0) {
                proven = fork.isCompacted() ? lastEqual + 1 : from;
                break;
            }
            if (mismatch == from && from - window <= start) {
                break;
            }
            from = mismatch;
        }
        if (from < expected || mayHideDifference(proven, start, expected)) {
            return new DivergentTail(Math.min(from, proven), end, 0, 0, Agreement.DIFFERENT);
        }
        // A fork offset may be too low. Records that are the same above it need not be copied again.
        from = firstMismatch(from, Math.min(end, there.end()), false);
        if (fork.isCompacted() && from == end && old.first(end - 1, end).isEmpty()) {
            // Offsets without records prove nothing: a tombstone of the old cluster may have removed a value, and then
            // itself.
            from = expected;
        }
        boolean isUnknown = oldStart < expected && there.start() >= expected;
        return new DivergentTail(from, end, 0, 0, isUnknown ? Agreement.UNKNOWN : Agreement.EQUAL);
    }

    /**
     * Whether the logs may differ in a range in which no offset has a record in both.
     *
     * @param start the offset below which one log has deleted all records
     */
    private boolean mayHideDifference(long from, long start, long to) throws IOException {
        if (fork.hasDiverged()) {
            return old.first(from, to).isPresent() || primary.first(from, to).isPresent();
        }
        // The old cluster may have diverged after the link's last fetch.
        long first = Math.max(from, start);
        return fork.isCompacted()
                && !(SupersededKeys.all(old, first, to, primary) && SupersededKeys.all(primary, first, to, old));
    }

    /**
     * Returns the first offset in a range at which the logs differ, or else the end of the range.
     *
     * @param allowsGaps whether a record may be missing on one side
     */
    private long firstMismatch(long from, long to, boolean allowsGaps) throws IOException {
        lastEqual = -1;
        for (long offset = from; ; offset++) {
            Optional<LogRecord> here = old.first(offset, to);
            Optional<LogRecord> there = primary.first(offset, to);
            long hereAt = here.map(LogRecord::offset).orElse(to);
            long thereAt = there.map(LogRecord::offset).orElse(to);
            offset = Math.min(hereAt, thereAt);
            if (offset == to || (hereAt == thereAt ? !here.equals(there) : !allowsGaps)) {
                return offset;
            }
            lastEqual = hereAt == thereAt ? offset : lastEqual;
        }
    }

    /** Receives the records that the new primary lacks. */
    @FunctionalInterface
    private interface LostRecords {
        void accept(LogRecord record) throws IOException;
    }

    private DivergentTail count(DivergentTail tail, LostRecords receiver) throws IOException {
        long records = 0;
        long lost = 0;
        long next = tail.from();
        for (Optional<LogRecord> record; (record = old.first(next, end)).isPresent(); records++) {
            if (!primary.has(record.get())) {
                lost++;
                receiver.accept(record.get());
            }
            next = record.get().offset() + 1;
        }
        return new DivergentTail(tail.from(), end, records, lost, tail.belowFork());
    }

    /** One comparison of the tail with the lost topic. */
    private final class Pass {
        private static final int PAGE_BITS = 16;
        private static final int IN_PAGE = (1 << PAGE_BITS) - 1;

        /** The offsets of the records that the lost topic has, in pages, since offsets may be far apart. */
        private final Map<Long, BitSet> saved = new HashMap<>();

        private final List<LogRecord> batch = new ArrayList<>();
        private final long batchBytes;
        private long bytes;
        private long lostEnd;
        private boolean hasAppended;

        /** Reads the lost topic. A record of an earlier reverse may have the same original offset, so contents are compared. */
        Pass(long from, long batchBytes) throws IOException {
            this.batchBytes = batchBytes;
            Optional<LogCursor> lost = steps.lost(partition).map(log -> new LogCursor(log, 0));
            if (lost.isEmpty()) {
                return;
            }
            lostEnd = lost.get().chunkAt(0).end();
            long next = 0;
            for (Optional<LogRecord> record; (record = lost.get().first(next, lostEnd)).isPresent(); ) {
                LogRecord original = record.get().original().orElse(null);
                if (original != null && original.offset() >= from && original.offset() < end && old.has(original)) {
                    saved.computeIfAbsent(original.offset() >> PAGE_BITS, _ -> new BitSet())
                            .set((int) (original.offset() & IN_PAGE));
                }
                next = record.get().offset() + 1;
            }
        }

        void require(LogRecord record) throws IOException {
            BitSet page = saved.get(record.offset() >> PAGE_BITS);
            if (page != null && page.get((int) (record.offset() & IN_PAGE))) {
                return;
            }
            if (bytes + record.bytes() > batchBytes) {
                flush();
            }
            batch.add(record.savedAt(lostEnd + batch.size(), partition.partition()));
            bytes += record.bytes();
        }

        void flush() throws IOException {
            if (batch.isEmpty()) {
                return;
            }
            // After the truncation, the offsets that were just read may hold records of the new primary.
            if (steps.generation(partition) != fork.generation()) {
                throw new Blocked("the replicas of " + ReverseMachine.name(partition) + " have changed");
            }
            steps.appendLost(partition, List.copyOf(batch));
            LogCursor stored = new LogCursor(
                    steps.lost(partition).orElseThrow(() -> new Blocked("the topic for the lost records was deleted")),
                    0);
            for (LogRecord record : batch) {
                if (!stored.has(record)) {
                    throw new Blocked(
                            "the saved records of " + ReverseMachine.name(partition) + " cannot be read back");
                }
            }
            lostEnd += batch.size();
            batch.clear();
            bytes = 0;
            hasAppended = true;
        }
    }
}
