package io.barnabas.log.tier.rules;

import java.util.ArrayList;
import java.util.List;

/**
 * Measures how far uploads are behind. The store may never reach the end of a busy log, since it gets no records of open
 * transactions. So the log's end is sampled, and the time of a sample counts once the store has passed its offset.
 */
public final class UploadLag {

    private static final int MAX_SAMPLES = 64;

    private record Sample(long committedOffset, long timeMs) {}

    private final List<Sample> ahead = new ArrayList<>();
    /** The store has all records that were committed at this time. */
    private long storedMs;

    public UploadLag(long nowMs) {
        storedMs = nowMs;
    }

    /** Notes the end of the committed records. */
    public synchronized void committed(long offset, long nowMs) {
        if (ahead.size() == MAX_SAMPLES) {
            for (int i = MAX_SAMPLES - 2; i >= 0; i -= 2) {
                ahead.remove(i);
            }
        }
        ahead.add(new Sample(offset, nowMs));
    }

    /** Notes the end of the records in the store. */
    public synchronized void stored(long offset) {
        while (!ahead.isEmpty() && ahead.getFirst().committedOffset() <= offset) {
            storedMs = ahead.removeFirst().timeMs();
        }
    }

    /** Returns an upper bound for the age of the oldest committed record that the store lacks. */
    public synchronized long ms(long nowMs) {
        return Math.max(0, nowMs - storedMs);
    }
}
