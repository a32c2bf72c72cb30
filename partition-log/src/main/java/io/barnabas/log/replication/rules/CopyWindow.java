package io.barnabas.log.replication.rules;

import java.util.Arrays;

/**
 * Limits the backlog that is on its way to the learners of one node. It shares the node's connections and disks with the records that
 * producers wait for, so the window is only as large as it can be without a long queue. As in LEDBAT (RFC 6817), the delay shows
 * the queue.
 */
final class CopyWindow {

    static final long SMALLEST_BYTES = 256 << 10;

    /** Enough for 400 MB/s at a delay of 80 ms. */
    static final long LARGEST_BYTES = 32 << 20;

    /** The queue that is tolerated even on a path without any delay, whose measurements are mostly noise. */
    private static final long SLACK_NS = 50_000_000;

    private static final long SHORTEST_TIMEOUT_NS = 2_000_000_000L;
    private static final int FRAMES = 8;
    private static final int LARGEST_FRAME_BYTES = 1 << 20;

    /** A queue delays every frame. One slow disk or fsync delays only some, so the shortest of a few delays counts. */
    private final long[] recentNs = new long[4];

    private int nextRecent;
    private long size = SMALLEST_BYTES;
    private long used;

    /** The longest delay that is not taken for a queue; 0 until one was measured. */
    private long targetNs;

    boolean hasRoom() {
        return used < size;
    }

    int frameBytes() {
        return (int) Math.min(size / FRAMES, LARGEST_FRAME_BYTES);
    }

    /** Counts bytes as on their way, or stops counting them if the number is negative. */
    void add(long bytes) {
        used += bytes;
    }

    /** The time after which a frame counts as lost. */
    long timeoutNs() {
        return Math.max(SHORTEST_TIMEOUT_NS, 4 * targetNs);
    }

    /** Adapts the size to the time that a frame took from the leader's disk to the learner's. */
    void measured(int bytes, long tookNs) {
        if (targetNs == 0) {
            Arrays.fill(recentNs, tookNs);
        }
        recentNs[nextRecent] = tookNs;
        nextRecent = (nextRecent + 1) % recentNs.length;
        long delayNs = Arrays.stream(recentNs).min().orElseThrow();
        // A delay may double without a queue, since a write may just miss an fsync.
        long tolerated = 2 * delayNs + SLACK_NS;
        targetNs = targetNs == 0 ? tolerated : Math.min(targetNs, tolerated);
        if (delayNs <= targetNs) {
            size = Math.min(LARGEST_BYTES, size + bytes / 2);
        } else if (size > SMALLEST_BYTES) {
            size = Math.max(SMALLEST_BYTES, size - bytes / 3);
        } else {
            // The path has become slower, or others fill its queue. Waiting would not shorten the delay.
            targetNs = delayNs + delayNs / 8;
        }
    }
}
