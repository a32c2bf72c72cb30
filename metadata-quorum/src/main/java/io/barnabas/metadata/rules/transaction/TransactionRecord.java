package io.barnabas.metadata.rules.transaction;

import io.barnabas.metadata.rules.codec.Tag;
import io.barnabas.metadata.rules.group.GroupRecord;
import java.util.Optional;
import java.util.Set;

/** A record that a transaction coordinator writes, and a later one reads to go on. */
public sealed interface TransactionRecord {

    /** The transactional id; it decides the shard. */
    @Tag(1)
    String transactionalId();

    /** Returns the group whose offsets this record changes. */
    default Optional<String> groupOfOffsets() {
        return switch (this) {
            case OffsetPending pending -> Optional.of(pending.offset().group());
            case OffsetsDecided decided -> Optional.of(decided.group());
            case State _, PartitionsAdded _, GroupAdded _, Forgotten _ -> Optional.empty();
        };
    }

    /**
     * The state of a transactional id. A phase in which no transaction is under way removes the partitions and groups
     * of the last one.
     *
     * @param producer the id and epoch that the producer has to send from now on
     * @param former the id and epoch before the producer's last request, to know a repeated one; absent when the
     *     producer was fenced
     * @param marker the id and epoch in the markers of a decided transaction
     * @param isEpochNew whether the marker's epoch is above that of the records (KIP-890)
     * @param number how many transactions were decided with the producer's epoch
     * @param startedMs when the transaction under way began, or -1
     * @param changedMs when this record was written
     * @param nextGroup the group whose offsets have begun the producer's next transaction, while this one waits for its markers
     */
    @Tag(2)
    record State(
            String transactionalId,
            @Tag(1) Producer producer,
            @Tag(2) Optional<Producer> former,
            @Tag(3) Optional<Producer> marker,
            @Tag(4) boolean isEpochNew,
            @Tag(5) TransactionPhase phase,
            @Tag(9) int number,
            @Tag(6) int timeoutMs,
            @Tag(value = 7, form = Tag.Form.ZIGZAG) long startedMs,
            @Tag(8) long changedMs,
            @Tag(10) Optional<String> nextGroup)
            implements TransactionRecord {

        /** A state without a next transaction. */
        public State(
                String transactionalId,
                Producer producer,
                Optional<Producer> former,
                Optional<Producer> marker,
                boolean isEpochNew,
                TransactionPhase phase,
                int number,
                int timeoutMs,
                long startedMs,
                long changedMs) {
            this(
                    transactionalId,
                    producer,
                    former,
                    marker,
                    isEpochNew,
                    phase,
                    number,
                    timeoutMs,
                    startedMs,
                    changedMs,
                    Optional.empty());
        }

        State withNextGroup(String group, long nowMs) {
            return new State(
                    transactionalId,
                    producer,
                    former,
                    marker,
                    isEpochNew,
                    phase,
                    number,
                    timeoutMs,
                    startedMs,
                    nowMs,
                    Optional.of(group));
        }

        /** Returns this state without the next transaction, and with its producer fenced. */
        State withNextAborted(long nowMs) {
            return new State(
                    transactionalId,
                    producer.next(),
                    Optional.empty(),
                    marker,
                    isEpochNew,
                    phase,
                    number,
                    timeoutMs,
                    startedMs,
                    nowMs);
        }

        /** Returns the state after all partitions have the markers. */
        State completed(long nowMs) {
            return new State(
                    transactionalId,
                    producer,
                    former,
                    Optional.empty(),
                    isEpochNew,
                    phase.completed(),
                    number,
                    timeoutMs,
                    -1,
                    nowMs);
        }

        /** Returns the state of a transaction that has begun at a time. */
        State opened(long begunMs, long nowMs) {
            return new State(
                    transactionalId,
                    producer,
                    Optional.empty(),
                    Optional.empty(),
                    false,
                    TransactionPhase.ONGOING,
                    number,
                    timeoutMs,
                    begunMs,
                    nowMs);
        }
    }

    /** Adds partitions to the transaction under way. */
    record PartitionsAdded(String transactionalId, Set<TransactionPartition> partitions) implements TransactionRecord {}

    /** Adds a consumer group, whose offsets are committed too, to the transaction under way. */
    @Tag(4)
    record GroupAdded(String transactionalId, String group) implements TransactionRecord {}

    /** An offset that takes effect if the transaction commits. */
    record OffsetPending(String transactionalId, long producerId, GroupRecord.CommittedOffset offset)
            implements TransactionRecord {}

    /** Commits or drops the offsets that are pending for a producer in a group. */
    @Tag(6)
    record OffsetsDecided(
            String transactionalId,
            @Tag(1) long producerId,
            @Tag(2) String group,
            @Tag(3) boolean committed) implements TransactionRecord {}

    /** Removes all records of the transactional id. */
    @Tag(7)
    record Forgotten(String transactionalId) implements TransactionRecord {}
}
