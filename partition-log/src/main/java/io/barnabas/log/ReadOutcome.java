package io.barnabas.log;

import java.util.List;

/** The result of a read. */
public sealed interface ReadOutcome {

    /**
     * Whole batches, possibly none.
     *
     * @param records the bytes; the receiver must {@link LogSlice#release()} them
     * @param offsets the log's bounds at the time of the read
     * @param aborted the aborted transactions whose batches may be among the records, for a {@code read_committed} consumer
     */
    record Records(LogSlice records, PartitionReplica.Offsets offsets, List<AbortedTransaction> aborted)
            implements ReadOutcome {

        /** Creates a result without aborted transactions. */
        public Records(LogSlice records, PartitionReplica.Offsets offsets) {
            this(records, offsets, List.of());
        }
    }

    /** The offset is below the log start offset or above the offsets that the reader may see. */
    record OutOfRange(PartitionReplica.Offsets offsets) implements ReadOutcome {}

    /**
     * The records are in the remote storage and not downloaded yet, or too many reads wait for the disk. {@link
     * PartitionReplica#whenAbove} tells when to read again.
     *
     * @param reason what the read waits for
     */
    record Loading(PartitionReplica.Offsets offsets, String reason) implements ReadOutcome {}

    /** The replica cannot be read: its disk failed or it is closed. */
    record Unavailable(String message) implements ReadOutcome {}
}
