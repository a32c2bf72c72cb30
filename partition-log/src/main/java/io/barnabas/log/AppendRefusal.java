package io.barnabas.log;

/** Why an append was refused. */
public enum AppendRefusal {
    /** This replica does not lead, or lost the leadership before the batch was committed. */
    NOT_LEADER,
    /** The CRC does not match, or the bytes are no batch. */
    CORRUPT_BATCH,
    /** The batch is not of magic 2. */
    UNSUPPORTED_MAGIC,
    /** A batch that a client may not send: offsets that do not fit, a control batch, no records. */
    INVALID_BATCH,
    /** Timestamps too far from the cluster's time, as the topic's settings say. */
    INVALID_TIMESTAMP,
    /** Larger than {@code max.message.bytes}. */
    TOO_LARGE,
    /** A sequence was skipped. */
    OUT_OF_ORDER_SEQUENCE,
    /** The producer's epoch is older than the one known. */
    INVALID_PRODUCER_EPOCH,
    /** A batch outside the transaction that its producer has open here. */
    OUTSIDE_TRANSACTION,
    /** The partition is not in the producer's transaction, or no transaction is under way. */
    NOT_IN_TRANSACTION,
    /** The transactional id has expired, or belongs to another producer: the producer has to begin anew. */
    TRANSACTIONAL_ID_FORGOTTEN,
    /** The producer's transaction before this one has not ended here yet; try again. */
    TRANSACTION_BEFORE,
    /** Fewer replicas can be reached than {@code min.insync.replicas} asks for; the batch is not stored. */
    NOT_ENOUGH_REPLICAS,
    /** The batch is stored, but not by as many replicas as {@code min.insync.replicas} asks for. */
    NOT_ENOUGH_REPLICAS_AFTER_APPEND,
    /** No majority answered in time. */
    TIMED_OUT,
    /** The disk failed, or has no room. */
    STORAGE_FAILED,
    /** The replica is closed or being removed. */
    CLOSED,
    /** The replica has too much in flight; try again. */
    OVERLOADED
}
