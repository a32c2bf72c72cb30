package io.barnabas.metadata.rules.transaction;

import io.barnabas.metadata.rules.transaction.TransactionRecord.State;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** A transactional id with the transaction that is under way, if there is one. */
final class Transaction {

    /** The heap for a partition or a group of a transaction, without the characters of a name. */
    static final long PART_BYTES = 100;

    private final Deque<Waiting> waiting = new ArrayDeque<>(0);
    private Set<TransactionPartition> partitions = new HashSet<>();
    private Set<String> groups = new HashSet<>();
    private long groupBytes;
    private State state;
    /** Whether the producer has sent a request of its next transaction, of which no record is written so far. */
    private boolean isNextAsked;

    /** A request that is served once the partitions have the markers of the last transaction. */
    record Waiting(TransactionRequest request, long ticket, long sinceMs) {}

    Transaction(State state) {
        this.state = state;
    }

    String id() {
        return state.transactionalId();
    }

    State state() {
        return state;
    }

    TransactionPhase phase() {
        return state.phase();
    }

    Producer producer() {
        return state.producer();
    }

    /** Changes the state of the transactional id. */
    void transitionTo(State next) {
        isNextAsked &= state.phase().isEnding();
        state = next;
        if (next.phase() != TransactionPhase.ONGOING && !next.phase().isEnding()) {
            // A set that is only cleared keeps its table.
            partitions = new HashSet<>();
            groups = new HashSet<>();
            groupBytes = 0;
        }
    }

    Set<TransactionPartition> partitions() {
        return partitions;
    }

    Set<String> groups() {
        return Collections.unmodifiableSet(groups);
    }

    void addGroup(String group) {
        groupBytes += growth(group);
        groups.add(group);
    }

    /** Estimates the heap that adding a group would take. */
    long growth(String group) {
        return groups.contains(group) ? 0 : bytesOf(group);
    }

    private static long bytesOf(String group) {
        return PART_BYTES + 2L * group.length();
    }

    /** Estimates the heap that the partitions and groups take. */
    long contentBytes() {
        return PART_BYTES * partitions.size()
                + groupBytes
                + state.nextGroup().map(Transaction::bytesOf).orElse(0L);
    }

    boolean isNextAsked() {
        return isNextAsked;
    }

    void nextAsked() {
        isNextAsked = true;
    }

    Deque<Waiting> waiting() {
        return waiting;
    }

    /**
     * Whether offsets may be written for the next transaction while this one waits for its markers. Only the producer's new epoch
     * tells the two apart. The offsets must not overtake a request that could end the next transaction, or change its offsets.
     */
    boolean takesForNext(TransactionRequest.CommitOffsets commit) {
        return phase().isEnding()
                && state.former().isPresent()
                && commit.addsGroup()
                && commit.producer().equals(producer())
                && state.nextGroup().orElse(commit.group()).equals(commit.group())
                && waiting.stream().allMatch(one -> one.request() instanceof TransactionRequest.AddPartitions);
    }

    /** Whether the producer has begun its next transaction, so that its next request has to wait for the end of this one. */
    boolean isAwaitedBy(Producer producer) {
        if (state.nextGroup().isPresent() && producer.equals(producer())) {
            return true;
        }
        return waiting.stream().anyMatch(one -> switch (one.request()) {
            case TransactionRequest.AddPartitions add -> add.producer().equals(producer);
            case TransactionRequest.AddGroup add -> add.producer().equals(producer);
            case TransactionRequest.CommitOffsets commit -> commit.producer().equals(producer);
            case TransactionRequest.End end -> end.producer().equals(producer);
            case TransactionRequest.Begin begin -> false;
            case TransactionRequest.Describe describe -> false;
        });
    }

    /** Whether a request with this producer id and epoch repeats the last one, which has been served. */
    boolean isRepeated(Producer sent) {
        return state.former().equals(Optional.of(sent));
    }

    TransactionEnding ending() {
        return new TransactionEnding(
                id(),
                state.marker().orElseThrow(),
                state.isEpochNew(),
                state.number(),
                state.phase() == TransactionPhase.PREPARE_COMMIT,
                Set.copyOf(partitions));
    }

    TransactionSummary summary() {
        // The producer may already have its next id, while the partitions still wait for markers with this one.
        return new TransactionSummary(
                id(),
                state.marker().orElse(state.producer()),
                state.phase(),
                state.timeoutMs(),
                state.startedMs(),
                Set.copyOf(partitions));
    }
}
