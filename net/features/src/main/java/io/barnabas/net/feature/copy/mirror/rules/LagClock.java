package io.barnabas.net.feature.copy.mirror.rules;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.OptionalLong;

/**
 * The lag of a copy in time: the time since the latest moment at which the source had nothing beyond what the copy has now. No
 * record that the copy lacks was acknowledged before that moment.
 *
 * <p>It needs only the source's high watermarks and the clock of the copy, so it is right for idle partitions and whatever the
 * timestamps of the records are. It grows while the source does not answer.
 */
public final class LagClock {

    /** Beyond this number, every second observation is dropped, which can only make the lag seem larger. */
    static final int MAX_OBSERVATIONS = 64;

    private record Observation(long highWatermark, long atNs) {}

    /** The high watermarks that the copy has not reached yet, in ascending order. */
    private final Deque<Observation> ahead = new ArrayDeque<>(1);

    private long highest;
    private long end;
    private OptionalLong caughtUpNs = OptionalLong.empty();

    /**
     * Notes a high watermark of the source. One that is below an earlier one is ignored: a new leader of Kafka reports too
     * little until its followers have fetched.
     *
     * @param atNs a time at or before which the source read it, such as the time at which the request was sent
     */
    public void observed(long highWatermark, long atNs) {
        if (highWatermark < highest) {
            return;
        }
        highest = highWatermark;
        if (highWatermark <= end) {
            reached(atNs);
            return;
        }
        if (!ahead.isEmpty() && ahead.getLast().highWatermark() == highWatermark) {
            ahead.removeLast();
        } else if (ahead.size() == MAX_OBSERVATIONS) {
            for (Iterator<Observation> all = ahead.iterator(); all.hasNext(); all.remove()) {
                all.next();
                all.next();
            }
        }
        ahead.addLast(new Observation(highWatermark, atNs));
    }

    /** Notes the committed end of the copy. */
    public void committed(long offset) {
        end = offset;
        while (!ahead.isEmpty() && ahead.getFirst().highWatermark() <= end) {
            reached(ahead.removeFirst().atNs());
        }
    }

    /** Notes the end offset that the source's leader guarantees, which is lower than before if it has lost records. */
    public void restartAt(long sourceEnd) {
        ahead.removeIf(observation -> observation.highWatermark() > sourceEnd);
        highest = sourceEnd;
    }

    private void reached(long atNs) {
        if (caughtUpNs.isEmpty() || atNs - caughtUpNs.getAsLong() > 0) {
            caughtUpNs = OptionalLong.of(atNs);
        }
    }

    /** Returns the lag; empty until the copy has reached a high watermark that was observed. */
    public OptionalLong lagNs(long nowNs) {
        return caughtUpNs.isEmpty() ? caughtUpNs : OptionalLong.of(Math.max(0, nowNs - caughtUpNs.getAsLong()));
    }
}
