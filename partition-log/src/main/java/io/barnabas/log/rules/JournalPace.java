package io.barnabas.log.rules;

import java.util.Arrays;

/**
 * Sizes the rounds and checkpoints of a journal by the measured time of its rounds. Nothing that it decides affects
 * durability. For one thread.
 */
public final class JournalPace {

    /** The logs that a checkpoint may always sync at the same time. */
    public static final int MIN_SYNCS = 4;

    /** The most logs that a checkpoint syncs at the same time, each on a thread. */
    public static final int MAX_SYNCS = 64;

    /** The most pauses before one round. Together they take at most a quarter of a round's time. */
    public static final int MAX_PAUSES = 4;

    private static final int PAUSES_PER_ROUND = 16;

    /** A thread cannot sleep much shorter. */
    private static final long MIN_PAUSE_NS = 250_000;

    private static final long MAX_PAUSE_NS = 15_000_000;

    /** A round that is late by less than this may merely have waited for a processor. */
    private static final long JITTER_NS = 1_000_000;

    /** An fsync of 24 ms is worth writing 96 KB twice. */
    private static final long FSYNC_NS_PER_BYTE = 250;

    /** A round has room for the largest small writes of at least so many logs. */
    private static final int WRITES_PER_ROUND = 32;

    /** The time of a round's write and fsync, without the load of a checkpoint. */
    private final Median round = new Median();

    /** The time of the fsync alone. Unlike that of the write, it hardly grows when the disk's bandwidth is used up. */
    private final Median fsync = new Median();

    private int maxSyncs = MIN_SYNCS;

    /**
     * Takes the times of a round.
     *
     * @param syncs the number of logs that a checkpoint was syncing meanwhile
     */
    public void roundEnded(long writeNs, long fsyncNs, int syncs) {
        long tookNs = writeNs + fsyncNs;
        long usualNs = round.value;
        if (syncs <= MIN_SYNCS || tookNs < usualNs) {
            round.add(tookNs);
            fsync.add(fsyncNs);
        }
        if (tookNs > usualNs + usualNs / 2 + JITTER_NS) {
            // Requests queue at the disk, so more syncs would not end the checkpoint sooner.
            maxSyncs = Math.max(MIN_SYNCS, Math.min(maxSyncs, syncs) * 3 / 4);
        } else if (syncs >= maxSyncs) {
            maxSyncs = Math.min(MAX_SYNCS, maxSyncs + maxSyncs / 4);
        }
    }

    /** The most logs that a checkpoint may sync at the same time. */
    public int maxSyncs() {
        return maxSyncs;
    }

    /** Returns the size of the largest round: at a gigabyte per second, filling it takes as long as the disk needs for it. */
    public int roundBytes(int least, int most) {
        return Math.clamp(round.value, least, most);
    }

    /** Returns the size up to which writing a log's batches twice costs less than an fsync of its own. */
    public int smallWriteBytes(int least, int roundBytes) {
        return (int) Math.max(least, Math.min(fsync.value / FSYNC_NS_PER_BYTE, roundBytes / WRITES_PER_ROUND));
    }

    /**
     * Returns the pause before a round, in which the rest of a burst can join it instead of waiting for the next fsync. It is 0
     * on a fast disk, and for a producer that sends one request at a time.
     *
     * @param arrivals the number of times that batches have arrived for this round
     * @param lastArrivals the same for the last round
     */
    public long pauseNs(int arrivals, int lastArrivals) {
        long pauseNs = round.value / PAUSES_PER_ROUND;
        return pauseNs < MIN_PAUSE_NS || Math.max(arrivals, lastArrivals) <= 1 ? 0 : Math.min(pauseNs, MAX_PAUSE_NS);
    }

    /**
     * Whether a pause has saved twice the time that it has cost. Each arrival in it is spared a round, and each earlier one has
     * waited for it. A steady stream only breaks even.
     */
    public static boolean hasPaid(int arrivalsBefore, int arrivalsAfter) {
        return (long) (arrivalsAfter - arrivalsBefore) * PAUSES_PER_ROUND > 2L * arrivalsBefore;
    }

    /**
     * Returns how many logs of a checkpoint should be synced by now, so that it ends when three quarters of the other journal
     * file are used.
     */
    public static int dueLogs(int logs, long usedBytes, long fileBytes) {
        return (int) Math.min(logs, 4 * usedBytes * logs / (3 * fileBytes));
    }

    /** The median of the last five times, so that neither one hung fsync nor one lucky one counts. */
    private static final class Median {

        private final long[] last = new long[5];
        private final long[] sorted = new long[last.length];
        private int next;
        private long value;

        void add(long nanos) {
            last[next] = nanos;
            next = (next + 1) % last.length;
            System.arraycopy(last, 0, sorted, 0, last.length);
            Arrays.sort(sorted);
            value = sorted[sorted.length / 2];
        }
    }
}
