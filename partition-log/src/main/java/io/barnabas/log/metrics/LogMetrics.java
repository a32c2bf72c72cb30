package io.barnabas.log.metrics;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/** The latencies and counters of all replicas of a node. Any thread may record, without a lock. */
public final class LogMetrics {

    /** The time to sync the segments of one log. */
    public final LatencyHistogram segmentSync = new LatencyHistogram();

    /** The time to sync a journal at the end of a round. */
    public final LatencyHistogram journalSync = new LatencyHistogram();

    /** The time of a whole checkpoint, which syncs the segments that a part of the journal covers. */
    public final LatencyHistogram checkpoint = new LatencyHistogram();

    /** The time from the append of a batch on the leader to its commit. */
    public final LatencyHistogram replication = new LatencyHistogram();

    public final LongAdder journalRounds = new LongAdder();
    public final LongAdder journalEntries = new LongAdder();
    public final LongAdder journalBytes = new LongAdder();

    /** Small writes that synced their own segment because the journal was full. */
    public final LongAdder bypassedFullJournal = new LongAdder();

    /** Small writes that synced their own segment because the journal had failed. */
    public final LongAdder bypassedFailedJournal = new LongAdder();

    public final LongAdder framesSent = new LongAdder();
    public final LongAdder messagesSent = new LongAdder();

    private final AtomicLongArray failovers = new AtomicLongArray(FailoverCause.values().length);

    /** Counts a partition whose lost leader this node has replaced. */
    public void failover(FailoverCause cause) {
        failovers.incrementAndGet(cause.ordinal());
    }

    public long failovers(FailoverCause cause) {
        return failovers.get(cause.ordinal());
    }

    /** Counts a round that wrote {@code entries} entries of {@code bytes} bytes in all to a journal. */
    public void journalRound(int entries, long bytes) {
        journalRounds.increment();
        journalEntries.add(entries);
        journalBytes.add(bytes);
    }

    /** Counts a frame to another node that carries {@code messages} replication messages. */
    public void frameSent(int messages) {
        framesSent.increment();
        messagesSent.add(messages);
    }
}
