package io.barnabas.net.feature.share.partition;

import io.barnabas.log.rules.BatchHeader;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.ByteUtils;

/**
 * A record outside its batch, so that it can be sent without its neighbours.
 *
 * @param fields the key, the value and the headers in Kafka's encoding; empty for a large record that is sent from the log
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record RecordCopy(long offset, long timestamp, boolean hasLogAppendTime, int leaderEpoch, byte[] fields) {

    /** The heap for a cached copy beside its fields. It also exceeds what the record and its batch add to them on the wire. */
    static final int OVERHEAD_BYTES = 160;

    boolean isLeftInLog() {
        return fields.length == 0;
    }

    int heapBytes() {
        return OVERHEAD_BYTES + fields.length;
    }

    /** Encodes copies with ascending offsets as uncompressed batches, which have gaps like compacted ones. */
    static MemoryRecords encode(List<RecordCopy> copies) {
        ByteBuffer out = ByteBuffer.allocate(
                copies.stream().mapToInt(RecordCopy::heapBytes).sum());
        int first = 0;
        for (int next = 1; next <= copies.size(); next++) {
            if (next == copies.size() || !copies.get(next).fitsBatchOf(copies.get(first))) {
                writeBatch(copies.subList(first, next), out);
                first = next;
            }
        }
        return MemoryRecords.readableRecords(out.flip());
    }

    private boolean fitsBatchOf(RecordCopy first) {
        return leaderEpoch == first.leaderEpoch
                && hasLogAppendTime == first.hasLogAppendTime
                && (!hasLogAppendTime || timestamp == first.timestamp)
                && offset - first.offset <= Integer.MAX_VALUE;
    }

    private static void writeBatch(List<RecordCopy> copies, ByteBuffer out) {
        RecordCopy first = copies.getFirst();
        long baseTimestamp = Math.max(first.timestamp, RecordBatch.NO_TIMESTAMP);
        long maxTimestamp = first.timestamp;
        int start = out.position();
        out.position(start + BatchHeader.SIZE);
        for (RecordCopy copy : copies) {
            long timestampDelta = copy.timestamp - baseTimestamp;
            int offsetDelta = (int) (copy.offset - first.offset);
            int deltaBytes = ByteUtils.sizeOfVarlong(timestampDelta) + ByteUtils.sizeOfVarint(offsetDelta);
            ByteUtils.writeVarint(Byte.BYTES + deltaBytes + copy.fields.length, out);
            out.put((byte) 0);
            ByteUtils.writeVarlong(timestampDelta, out);
            ByteUtils.writeVarint(offsetDelta, out);
            out.put(copy.fields);
            maxTimestamp = Math.max(maxTimestamp, copy.timestamp);
        }
        int size = out.position() - start;
        DefaultRecordBatch.writeHeader(
                out.slice(start, size),
                first.offset,
                (int) (copies.getLast().offset - first.offset),
                size,
                BatchHeader.MAGIC,
                CompressionType.NONE,
                first.hasLogAppendTime ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME,
                baseTimestamp,
                maxTimestamp,
                RecordBatch.NO_PRODUCER_ID,
                RecordBatch.NO_PRODUCER_EPOCH,
                RecordBatch.NO_SEQUENCE,
                false,
                false,
                false,
                first.leaderEpoch,
                copies.size());
    }
}
