package io.barnabas.net.feature.share.rules;

import io.barnabas.metadata.rules.group.OffsetRanges;
import io.barnabas.metadata.rules.group.OffsetRanges.Range;
import io.barnabas.net.admin.message.share.GivenUp.Reason;
import io.barnabas.net.feature.share.rules.DeliveryState.Done;
import io.barnabas.net.feature.share.rules.DeliveryState.Leaving;
import io.barnabas.net.feature.share.rules.DeliveryState.Waiting;
import io.barnabas.net.feature.share.rules.ShareLedger.KnownRun;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The delivery state of every offset of a partition, and which changes are not stored yet. Only unfinished records take memory.
 * Those that were never delivered can be many, and no operation visits them all, except a write of the whole state.
 */
final class RecordStates {

    static final DeliveryState UNDELIVERED = new Waiting(0, Long.MIN_VALUE);
    static final DeliveryState DONE = new Done();

    /** Up to this many unfinished ranges, the whole state is cheaper to write than its changes. */
    private static final int FEW_RANGES = 256;

    /** The cost of keeping one more write of changes in the store, in ranges. */
    private static final int RANGES_PER_WRITE = 8;

    private final OffsetRanges<DeliveryState> delivered = new OffsetRanges<>();
    /** The undelivered records below the end offset, which later ones have overtaken. */
    private final OffsetRanges<DeliveryState> overtaken = new OffsetRanges<>();

    private long endOffset;

    /** The changes since the last write began. */
    private OffsetRanges<DeliveryState> unwritten = new OffsetRanges<>();
    /** The changes in the write that is under way. */
    private OffsetRanges<DeliveryState> writing = new OffsetRanges<>();

    private boolean hasUnwrittenFinish;
    /** The ranges written since the whole state was. A leader's first write is whole, so that changes cannot pile up. */
    private long writtenChanges = Long.MAX_VALUE;

    RecordStates(long startOffset) {
        this.endOffset = startOffset;
    }

    /** The offset below which every record is done. */
    long startOffset() {
        return nextUnfinished(0);
    }

    /** The offset from which on no record was delivered or skipped. */
    long endOffset() {
        return endOffset;
    }

    long nextUnfinished(long from) {
        return Math.min(delivered.next(from), nextUndelivered(from));
    }

    long nextDelivered(long from) {
        return delivered.next(from);
    }

    long nextUndelivered(long from) {
        return Math.min(overtaken.next(from), Math.max(from, endOffset));
    }

    /** A view of the records that are delivered and not done. */
    Collection<Range<DeliveryState>> delivered() {
        return delivered.all();
    }

    long deliveredCount() {
        return delivered.offsets();
    }

    /** The number of unfinished records below the end offset. */
    long unfinishedCount() {
        return delivered.offsets() + overtaken.offsets();
    }

    int ranges() {
        return delivered.all().size() + overtaken.all().size();
    }

    /** Returns the state of an offset, and up to where it is the same. */
    Range<DeliveryState> from(long offset) {
        if (offset >= endOffset) {
            return new Range<>(offset, Long.MAX_VALUE - 1, UNDELIVERED);
        }
        Range<DeliveryState> open = delivered.at(offset);
        Range<DeliveryState> range = open == null ? overtaken.at(offset) : open;
        return range == null
                ? new Range<>(offset, nextUnfinished(offset) - 1, DONE)
                : new Range<>(offset, range.last(), range.value());
    }

    List<Range<DeliveryState>> within(long first, long last) {
        List<Range<DeliveryState>> ranges = new ArrayList<>();
        for (long next = first; next <= last; next = ranges.getLast().last() + 1) {
            Range<DeliveryState> range = from(next);
            ranges.add(new Range<>(next, Math.min(last, range.last()), range.value()));
        }
        return ranges;
    }

    void change(long first, long last, UnaryOperator<DeliveryState> change) {
        for (Range<DeliveryState> range : within(first, last)) {
            DeliveryState after = change.apply(range.value());
            if (!after.equals(range.value())) {
                restore(range.first(), range.last(), after);
                unwritten.put(range.first(), range.last(), after);
                hasUnwrittenFinish |= after instanceof Done;
            }
        }
    }

    /** Sets a state that need not be written. */
    void restore(long first, long last, DeliveryState state) {
        overtaken.put(endOffset, first - 1, UNDELIVERED);
        endOffset = Math.max(endOffset, last + 1);
        overtaken.remove(first, last);
        if (state instanceof Done) {
            delivered.remove(first, last);
        } else {
            (state.deliveries() == 0 ? overtaken : delivered).put(first, last, state);
        }
    }

    boolean hasUnwrittenFinish() {
        return hasUnwrittenFinish;
    }

    /** Returns the first offset from this one on that the next leader may still deliver. */
    long nextNotDurablyDone(long from) {
        return Math.min(nextUnfinished(from), Math.min(unwritten.next(from), writing.next(from)));
    }

    /** Returns such offsets between two bounds, as ranges in no order, which may overlap. */
    List<Range<DeliveryState>> notDurablyDone(long first, long last) {
        List<Range<DeliveryState>> ranges = within(first, last);
        ranges.removeIf(range -> range.value() instanceof Done);
        ranges.addAll(unwritten.within(first, last));
        ranges.addAll(writing.within(first, last));
        return ranges;
    }

    List<KnownRun> known() {
        return known(within(startOffset(), endOffset - 1));
    }

    private static List<KnownRun> known(Collection<Range<DeliveryState>> ranges) {
        List<KnownRun> known = new ArrayList<>();
        for (Range<DeliveryState> range : ranges) {
            boolean joins = !known.isEmpty()
                    && known.getLast().equals(run(known.getLast().firstOffset(), range.first() - 1, range.value()));
            known.add(run(joins ? known.removeLast().firstOffset() : range.first(), range.last(), range.value()));
        }
        return known;
    }

    private static KnownRun run(long first, long last, DeliveryState state) {
        boolean isRejected = state instanceof Leaving leaving && leaving.reason() == Reason.REJECTED;
        return new KnownRun(first, last, state.deliveries(), state instanceof Done, isRejected);
    }

    /** A large state is written whole only after as many changes as it has ranges, so the average cost of a change is constant. */
    ProgressWrite beginWrite() {
        writing = unwritten;
        unwritten = new OffsetRanges<>();
        hasUnwrittenFinish = false;
        boolean isWhole = ranges() <= Math.max(FEW_RANGES, writtenChanges);
        List<KnownRun> runs = isWhole ? known() : known(writing.all());
        writtenChanges = isWhole ? 0 : writtenChanges + runs.size() + RANGES_PER_WRITE;
        return new ProgressWrite(startOffset(), runs, isWhole);
    }

    /** Returns the ranges whose finish the write has made durable. */
    List<KnownRun> endWrite() {
        List<KnownRun> finished = known(writing.all());
        finished.removeIf(run -> !run.done());
        writing = new OffsetRanges<>();
        return finished;
    }
}
