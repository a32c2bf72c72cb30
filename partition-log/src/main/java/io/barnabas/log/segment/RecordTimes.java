package io.barnabas.log.segment;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.PartitionReplica.TimestampOffset;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the timestamps of single records, compressed ones too. For a batch that cannot be decompressed, or not within the
 * limits that hold for all, the batch header's timestamp is used.
 */
final class RecordTimes {

    private static final Logger LOG = LoggerFactory.getLogger(RecordTimes.class);

    private final DecompressionBudget decompression;

    RecordTimes(DecompressionBudget decompression) {
        this.decompression = decompression;
    }

    /**
     * Returns the first record of the batch at or after {@code timestampMs}, of those from {@code fromOffset} and below
     * {@code upperOffset}; NONE when there is none.
     */
    TimestampOffset firstAtOrAfter(ByteBuffer batch, long timestampMs, long fromOffset, long upperOffset)
            throws InterruptedIOException {
        BatchHeader header = BatchHeader.parse(batch, batch.position());
        try {
            return decompression.read(batch, header, records -> {
                while (records.next() && records.offset() < upperOffset) {
                    if (records.offset() >= fromOffset && records.timestamp() >= timestampMs) {
                        return found(header, records.offset(), records.timestamp());
                    }
                }
                return TimestampOffset.NONE;
            });
        } catch (UnreadableRecordsException e) {
            boolean late = header.maxTimestamp() >= timestampMs && header.baseOffset() < upperOffset;
            return late ? answerOfHeader(header, fromOffset, e) : TimestampOffset.NONE;
        }
    }

    /** Returns the first record with the largest timestamp, of those from {@code fromOffset}. */
    TimestampOffset largest(ByteBuffer batch, long fromOffset) throws InterruptedIOException {
        BatchHeader header = BatchHeader.parse(batch, batch.position());
        try {
            return decompression.read(batch, header, records -> largest(header, records, fromOffset));
        } catch (UnreadableRecordsException e) {
            return answerOfHeader(header, fromOffset, e);
        }
    }

    private static TimestampOffset largest(BatchHeader header, RecordStream records, long fromOffset)
            throws UnreadableRecordsException {
        long largest = -2;
        long at = -1;
        while (records.next()) {
            if (records.offset() >= fromOffset && records.timestamp() > largest) {
                largest = records.timestamp();
                at = records.offset();
            }
        }
        return at < 0 ? TimestampOffset.NONE : found(header, at, largest);
    }

    /** Returns the largest timestamp of a batch whose header does not have it. */
    long largestTimestamp(ByteBuffer batch) throws InterruptedIOException {
        return largest(batch, 0).timestampMs();
    }

    /** Returns the largest timestamp of a batch's records; -1 when compaction has left none. */
    long largestTimestamp(BatchHeader header, ByteBuffer batch) throws InterruptedIOException {
        if (header.recordCount() == 0) {
            return -1;
        }
        return header.tellsMaxTimestamp() ? header.maxTimestamp() : largestTimestamp(batch);
    }

    private static TimestampOffset found(BatchHeader header, long offset, long timestampMs) {
        return new TimestampOffset(offset, timestampMs, header.partitionLeaderEpoch());
    }

    private static TimestampOffset answerOfHeader(BatchHeader header, long fromOffset, UnreadableRecordsException e) {
        LOG.debug("batch at offset {}: {}", header.baseOffset(), e.getMessage());
        return found(header, Math.max(fromOffset, header.baseOffset()), header.maxTimestamp());
    }
}
