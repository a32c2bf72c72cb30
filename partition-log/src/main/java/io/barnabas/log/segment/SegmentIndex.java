package io.barnabas.log.segment;

import io.barnabas.log.index.IndexEntry;
import io.barnabas.log.index.IndexSink;
import io.barnabas.log.index.SegmentMark;
import io.barnabas.log.rules.BatchHeader;
import java.util.Optional;

/**
 * Adds one segment's entries to the index, and tracks whether any of them are missing. The writer of the segment adds
 * entries; the thread that restores missing ones may do so meanwhile.
 */
final class SegmentIndex {

    private static final long NEVER = -1;

    // Batches of at least the first size get an entry only after the second, which takes 16 reads of a header at most.
    private static final int LARGE_BATCH_BYTES = 4 << 10;
    static final int LARGE_BATCH_INTERVAL_BYTES = 64 << 10;

    private final IndexSink sink;
    private final long segmentBase;
    private final int intervalBytes;
    private long lastIndexed;
    private boolean closed;
    private boolean replaced;
    /** The generation of the index in which no entry is missing. */
    private volatile long completeIn = NEVER;
    /** Grows whenever the segment was truncated, so that earlier reads may be wrong, or when an entry was dropped. */
    private int changes;

    SegmentIndex(IndexSink sink, long segmentBase, int intervalBytes) {
        this.sink = sink;
        this.segmentBase = segmentBase;
        this.intervalBytes = intervalBytes;
    }

    /** The state of the segment and the index, by {@link #changes} and {@link IndexSink#generation}. */
    record State(int changes, long generation) {}

    synchronized State state() {
        return new State(changes, sink.generation());
    }

    /** Whether neither the segment's earlier batches nor the index have changed since {@code then}. */
    synchronized boolean isAsIn(State then) {
        return !replaced && changes == then.changes() && sink.generation() == then.generation();
    }

    /** Whether entries are missing that may be restored. */
    boolean isIncomplete() {
        return completeIn != sink.generation();
    }

    /** Adds the index entry of the batch after {@code before}, unless the previous entry is near. */
    void add(Extent before, BatchHeader next) {
        Optional<IndexEntry> entry = dueEntry(before, next);
        if (entry.isPresent() && !sink.add(entry.get())) {
            synchronized (this) {
                changes++;
                completeIn = NEVER;
            }
        }
    }

    /** The index entry of the batch after {@code before}; empty when the previous entry is near. */
    Optional<IndexEntry> dueEntry(Extent before, BatchHeader next) {
        if (!isDue(before, next, lastIndexed)) {
            return Optional.empty();
        }
        lastIndexed = before.size();
        return Optional.of(before.entry(segmentBase, next.baseOffset()));
    }

    /**
     * Whether the batch after {@code before} is indexed when the previous entry is at {@code lastPosition}. An entry costs far
     * more than it takes to read a batch's header, so batches of a few KB do not get one each.
     */
    boolean isDue(Extent before, BatchHeader next, long lastPosition) {
        int interval = next.sizeInBytes() < LARGE_BATCH_BYTES
                ? intervalBytes
                : Math.max(intervalBytes, LARGE_BATCH_INTERVAL_BYTES);
        return before.size() > 0 && before.size() - lastPosition >= interval;
    }

    /** Sets the position from which the distance to the next entry counts. */
    void startAt(long position) {
        lastIndexed = position;
    }

    /** Notes that no entry is missing up to {@code extent}, if the state is still {@code then}. */
    synchronized void completed(State then, Extent extent) {
        if (isAsIn(then)) {
            completeIn = then.generation();
            mark(extent);
        }
    }

    /** Notes that no entry is missing, as the mark in the index says. */
    synchronized void completeSince(State then, boolean segmentClosed) {
        closed = segmentClosed;
        completeIn = then.generation();
    }

    /** Notes that the segment is closed for appends. */
    synchronized void close(Extent extent) {
        closed = true;
        if (!isIncomplete()) {
            mark(extent);
        }
    }

    /** Notes that the segment was truncated and may grow again; the caller removes the entries above. */
    synchronized void truncate(Extent shorter) {
        changes++;
        closed = false;
        lastIndexed = Math.min(lastIndexed, shorter.size());
        if (!isIncomplete()) {
            mark(shorter);
        }
    }

    /** Notes that another segment is about to replace this one. */
    synchronized void replace() {
        replaced = true;
    }

    private void mark(Extent extent) {
        SegmentMark mark = closed
                ? new SegmentMark(
                        segmentBase,
                        extent.size(),
                        extent.nextOffset(),
                        extent.maxTimestamp(),
                        extent.maxTimestampOffset())
                : SegmentMark.growing(segmentBase);
        sink.mark(mark, completeIn);
    }
}
