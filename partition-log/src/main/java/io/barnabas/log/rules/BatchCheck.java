package io.barnabas.log.rules;

import java.nio.ByteBuffer;
import java.util.List;

/** The result of checking whether a client's bytes may be stored as a batch. */
public sealed interface BatchCheck {

    /** The value of {@link Valid#logAppendTimeMs} when the records keep the producer's timestamps. */
    long NO_TIME = -1;

    /**
     * The batch may be stored.
     *
     * @param header the header of {@code bytes}
     * @param bytes what to store: the client's own bytes, or the batch as the topic's settings have changed it
     * @param logAppendTimeMs the timestamp that every record was given, or {@link #NO_TIME}
     */
    record Valid(BatchHeader header, ByteBuffer bytes, long logAppendTimeMs) implements BatchCheck {}

    /**
     * The batch may not be stored.
     *
     * @param message the fault
     * @param records the records at fault, when single ones are (KIP-467)
     */
    record Invalid(Reason reason, String message, List<RecordFault> records) implements BatchCheck {

        /** Creates a result for a batch that is at fault as a whole. */
        public Invalid(Reason reason, String message) {
            this(reason, message, List.of());
        }
    }

    /**
     * A record at fault.
     *
     * @param index the record's index in the batch, from 0
     * @param message the fault
     */
    record RecordFault(int index, String message) {}

    /** The kind of fault. */
    enum Reason {
        /** The batch is cut off, or its CRC is wrong. */
        CORRUPT,
        /** The batch is not of magic 2. */
        UNSUPPORTED_MAGIC,
        /** The batch is whole, but not one that a client may send. */
        INVALID,
        /** Timestamps too far from the cluster's time. */
        INVALID_TIMESTAMP,
        /** The batch has more bytes than the topic takes. */
        TOO_LARGE
    }
}
