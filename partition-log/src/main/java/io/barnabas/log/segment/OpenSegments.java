package io.barnabas.log.segment;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * Limits the number of open segment files of a node. A file that was not used lately is closed to make room for another one
 * (the clock algorithm), and is opened again on demand. Reads and writes of an open file take no lock here.
 */
public final class OpenSegments {

    /** Keeps every file open. */
    static final OpenSegments UNLIMITED = new OpenSegments(Integer.MAX_VALUE);

    /** The most files that one call looks at, so that it stays short when readers hold nearly all of them. */
    private static final int CANDIDATES = 32;

    private final int limit;
    /** The next candidate is first. */
    private final SequencedSet<SegmentFile> open = new LinkedHashSet<>();

    /** @param limit the number of open files; exceeded only by files that are in use */
    public OpenSegments(int limit) {
        this.limit = limit;
    }

    synchronized void opened(SegmentFile file) {
        if (this != UNLIMITED) {
            open.add(file);
        }
    }

    synchronized void closed(SegmentFile file) {
        open.remove(file);
    }

    /** The number of open files. */
    synchronized int size() {
        return open.size();
    }

    /** Closes files until one more may be opened; returns false when too many are in use. */
    boolean makeRoom() {
        return shrinkTo(limit - 1);
    }

    /** Closes some files, since the process may have run out of descriptors; returns whether it closed any. */
    boolean giveUpSome() {
        int before = size();
        shrinkTo(before - CANDIDATES / 2);
        return size() < before;
    }

    private boolean shrinkTo(int most) {
        for (int tried = 0; tried < CANDIDATES; tried++) {
            SegmentFile candidate = nextAbove(most);
            if (candidate == null) {
                return true;
            }
            if (!candidate.wasUsed() || tried >= CANDIDATES / 2) {
                candidate.closeUnlessHeld();
            }
        }
        return size() <= most;
    }

    /** Returns the next candidate and moves it to the end; null when no more than {@code most} files are open. */
    private synchronized @Nullable SegmentFile nextAbove(int most) {
        if (open.size() <= Math.max(0, most)) {
            return null;
        }
        SegmentFile next = open.getFirst();
        open.addLast(next);
        return next;
    }
}
