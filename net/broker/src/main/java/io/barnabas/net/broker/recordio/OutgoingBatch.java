package io.barnabas.net.broker.recordio;

import io.barnabas.log.rules.BatchHeader;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Collects the records of one write, within the size that the destination accepts. See {@link RecordWriter#batchFor}. */
public final class OutgoingBatch {

    /** The size at which a batch is full, unless the destination's limit is lower. A larger record goes alone. */
    public static final int FULL_BYTES = 256 << 10;

    /** The most by which the offset and the timestamp of a record are longer than in a batch of its own. */
    private static final int DELTA_BYTES = 16;

    private final int maxMessageBytes;
    private final List<SimpleRecord> records = new ArrayList<>();
    private long bytes = BatchHeader.SIZE;

    OutgoingBatch(int maxMessageBytes) {
        this.maxMessageBytes = maxMessageBytes;
    }

    /** Returns records as one compressed batch, for a writer that splits the batch when it is refused. */
    public static MemoryRecords compressed(List<SimpleRecord> records) {
        return MemoryRecords.withRecords(Compression.gzip().build(), records.toArray(SimpleRecord[]::new));
    }

    /** Adds a record if it fits, which the first one always does. */
    public boolean add(SimpleRecord record) {
        long after = bytes + DefaultRecordBatch.sizeInBytes(List.of(record)) - BatchHeader.SIZE + DELTA_BYTES;
        if (!records.isEmpty() && after > Math.min(FULL_BYTES, maxMessageBytes)) {
            return false;
        }
        records.add(record);
        bytes = after;
        return true;
    }

    public int count() {
        return records.size();
    }

    /** Returns the batch. A record above the limit may have been stored compressed, so it is compressed again. */
    public MemoryRecords build() {
        // Every client can read gzip.
        return MemoryRecords.withRecords(
                bytes > maxMessageBytes ? Compression.gzip().build() : Compression.NONE,
                records.toArray(SimpleRecord[]::new));
    }
}
