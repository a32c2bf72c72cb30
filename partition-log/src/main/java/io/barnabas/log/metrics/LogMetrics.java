package io.barnabas.log.metrics;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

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

    /** The changes that {@link #takeLeaderChanges} has not returned, by the former leader and the cause. */
    private final Map<List<?>, LeaderChange> leaderChanges = new ConcurrentHashMap<>();

    /** Notes that this node leads a partition in place of another node. */
    public void leaderChanged(String partition, int from, Optional<FailoverCause> failure) {
        leaderChanges.merge(
                List.of(from, failure),
                new LeaderChange(from, failure, partition, 1),
                (before, _) -> new LeaderChange(from, failure, before.example(), before.partitions() + 1));
    }

    /** Returns the changes of leaders since the last call. */
    public List<LeaderChange> takeLeaderChanges() {
        return leaderChanges.keySet().stream()
                .flatMap(key -> Stream.ofNullable(leaderChanges.remove(key)))
                .toList();
    }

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

    /** Returns a count that grows whenever records are made durable. */
    public long durableWrites() {
        return journalEntries.sum() + segmentSync.snapshot().count();
    }

    /** Counts a frame to another node that carries {@code messages} replication messages. */
    public void frameSent(int messages) {
        framesSent.increment();
        messagesSent.add(messages);
    }
}
