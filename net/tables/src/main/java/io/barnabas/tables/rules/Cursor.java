package io.barnabas.tables.rules;

import io.barnabas.net.admin.message.TableMessages.Gap;
import io.barnabas.net.feature.table.shared.TableState.Mark;
import io.barnabas.net.feature.table.shared.TableState.Position;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The position in one partition while it is read. Every offset before it has a row, has no committed record, or is in a gap. */
public final class Cursor {
    /** The gaps are stored with every commit. With more, the oldest two become one that includes the rows between them. */
    static final int MAX_GAPS = 10;

    private final Position start;
    private final long nowMs;
    private final List<Gap> gaps;
    private long next;
    private long cleanedTo;
    private @Nullable Mark last;
    private boolean hasSeenHole;

    public Cursor(Position position, long nowMs) {
        this.start = position;
        this.next = position.nextOffset();
        this.cleanedTo = position.cleanedTo();
        this.last = position.last();
        this.gaps = new ArrayList<>(position.gaps());
        this.nowMs = nowMs;
    }

    /** Returns a cursor that only reads. */
    public static Cursor at(long offset) {
        return new Cursor(Position.at(offset, 0), 0);
    }

    public long next() {
        return next;
    }

    public void advanceTo(long offset) {
        next = Math.max(next, offset);
    }

    /** Notes the batch of the offset before the position. */
    public void mark(String segment, int crc, int epoch) {
        last = new Mark(next - 1, segment, crc, epoch);
    }

    /** Notes offsets that have no record, as after a compaction. */
    public void noteHole() {
        hasSeenHole = true;
    }

    public boolean hasSeenHole() {
        return hasSeenHole;
    }

    /** Passes over offsets whose records cannot be read. */
    public void skipTo(long offset, String reason) {
        note(offset, reason);
        advanceTo(offset);
    }

    /** Notes how far the log is compacted. Records that compaction removes before they are converted are missing. */
    public void compactedTo(long offset) {
        if (offset > cleanedTo) {
            note(offset, "compacted before the conversion");
            cleanedTo = offset;
        }
    }

    private void note(long to, String reason) {
        if (to <= next) {
            return;
        }
        Gap gap = new Gap(next, to, reason, nowMs);
        if (!gaps.isEmpty()
                && (gaps.getLast().toOffset() > next
                        || (gaps.getLast().toOffset() == next
                                && gaps.getLast().reason().equals(reason)))) {
            gap = joined(gaps.removeLast(), gap);
        }
        gaps.add(gap);
        if (gaps.size() > MAX_GAPS) {
            gaps.addFirst(joined(gaps.removeFirst(), gaps.removeFirst()));
        }
    }

    private static Gap joined(Gap first, Gap second) {
        boolean isOne =
                first.toOffset() >= second.fromOffset() && first.reason().equals(second.reason());
        return new Gap(
                first.fromOffset(),
                Math.max(first.toOffset(), second.toOffset()),
                isOne ? first.reason() : "several gaps, with rows between them",
                second.foundMs());
    }

    public List<Gap> gaps() {
        return List.copyOf(gaps);
    }

    /** @param leaderEpoch that of the manifest that was read */
    public Position position(int leaderEpoch) {
        return new Position(
                start.firstOffset(), next, cleanedTo, leaderEpoch, last, gaps(), start.readMs(), start.recheckFrom());
    }
}
