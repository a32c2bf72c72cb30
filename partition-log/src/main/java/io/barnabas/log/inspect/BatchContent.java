package io.barnabas.log.inspect;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The result of reading the records of a batch.
 *
 * @param maxTimestamp largest timestamp, by which the log's index is ordered; -1 when there is none
 * @param fault a fault of the records although the CRC is right, so that they were sent like this
 */
record BatchContent(long maxTimestamp, Optional<String> fault) {

    /** Is given the records of a batch, in order. */
    @FunctionalInterface
    interface RecordVisitor {
        void visit(RecordStream record) throws UnreadableRecordsException;
    }

    /** Reads all records, one at a time. */
    static BatchContent of(
            BatchHeader header, ByteBuffer bytes, DecompressionBudget decompression, RecordVisitor visitor)
            throws InterruptedIOException {
        if (header.recordCount() == 0) {
            return new BatchContent(-1, Optional.empty());
        }
        try {
            return decompression.read(bytes, header, records -> read(header, records, visitor));
        } catch (UnreadableRecordsException e) {
            return odd(header, e.getMessage());
        }
    }

    private static BatchContent read(BatchHeader header, RecordStream records, RecordVisitor visitor)
            throws UnreadableRecordsException {
        long last = header.baseOffset() - 1;
        long max = -1;
        while (records.next()) {
            if (records.offset() <= last || records.offset() > header.lastOffset()) {
                return odd(
                        header,
                        "record " + records.index() + " has offset " + records.offset() + ", after " + last
                                + " in a batch up to " + header.lastOffset());
            }
            last = records.offset();
            max = Math.max(max, records.timestamp());
            visitor.visit(records);
        }
        if (!header.hasLogAppendTime() && max != header.maxTimestamp()) {
            String fault = "the largest timestamp of the records is " + max + ", but the batch header has "
                    + header.maxTimestamp() + ": seeks by time may skip these records";
            return header.tellsMaxTimestamp()
                    ? new BatchContent(header.maxTimestamp(), Optional.of(fault))
                    : new BatchContent(max, Optional.empty());
        }
        return new BatchContent(header.tellsMaxTimestamp() ? header.maxTimestamp() : max, Optional.empty());
    }

    private static BatchContent odd(BatchHeader header, String fault) {
        return new BatchContent(header.maxTimestamp(), Optional.of(fault));
    }
}
