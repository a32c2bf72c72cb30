package io.barnabas.log.rules;

/** The result of checking a batch against its idempotent producer's earlier ones (KIP-98). */
public sealed interface SequenceCheck {

    /**
     * The batch is the producer's next one, and is to be stored.
     *
     * @param isSure whether the batch before it is known; when not, an earlier one may be on its way
     */
    record Next(boolean isSure) implements SequenceCheck {}

    /** The batch is stored already, at these offsets: it is answered with them and not stored again. */
    record Duplicate(long baseOffset, long lastOffset) implements SequenceCheck {}

    /** The batch must not be stored. */
    sealed interface Wrong extends SequenceCheck {

        /** The reason for people. */
        String message();
    }

    /** Sequences are missing before the batch, or it is older than all that are remembered. */
    record OutOfOrder(String message) implements Wrong {}

    /** An earlier batch may be missing. The producer has to retry, beginning with its oldest unanswered batch. */
    record Early(String message) implements Wrong {}

    /** A newer epoch of the producer is known. */
    record Fenced(String message) implements Wrong {}

    /**
     * The batch is the first of its transaction here: the coordinator has to note the partition before it may be stored
     * (KIP-890).
     */
    record NotInTransaction() implements SequenceCheck {}

    /** The producer's transaction before this one has not ended here yet. */
    record TransactionBefore(String message) implements Wrong {}

    /** The batch is outside the transaction that its producer has open here. */
    record OutsideTransaction(String message) implements Wrong {}
}
