package io.barnabas.net.backup.read;

import io.barnabas.log.rules.BatchHeader;
import io.barnabas.net.client.CopiedBatches;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;

/** The cut of {@link CopiedBatches} at a record, which may lie within a batch. */
final class BatchCut {

    private BatchCut() {}

    /** Returns the offset of the first record, from an offset on, whose timestamp is later than a time. */
    static OptionalLong firstAfter(CopiedBatches copied, long fromOffset, long timeMs) {
        for (RecordBatch batch :
                MemoryRecords.readableRecords(copied.batches().duplicate()).batches()) {
            // Some clients leave the largest timestamp unset.
            if (batch.maxTimestamp() > timeMs || batch.maxTimestamp() < 0) {
                try (CloseableIterator<Record> records = batch.streamingIterator(BufferSupplier.NO_CACHING)) {
                    while (records.hasNext()) {
                        Record record = records.next();
                        if (record.offset() >= fromOffset && record.timestamp() > timeMs) {
                            return OptionalLong.of(record.offset());
                        }
                    }
                }
            }
        }
        return OptionalLong.empty();
    }

    /** Returns the batches without the offsets from one on. */
    static CopiedBatches before(CopiedBatches copied, long offset) {
        if (copied.endOffset() <= offset) {
            return copied;
        }
        ByteBuffer all = copied.batches();
        int at = all.position();
        BatchHeader header = BatchHeader.parse(all, at);
        while (header.nextOffset() <= offset) {
            at += header.sizeInBytes();
            header = BatchHeader.parse(all, at);
        }
        ByteBuffer whole = all.slice(all.position(), at - all.position());
        if (header.baseOffset() >= offset) {
            return new CopiedBatches(whole, offset);
        }
        ByteBuffer part = head(all.slice(at, header.sizeInBytes()), offset);
        return new CopiedBatches(
                ByteBuffer.allocate(whole.remaining() + part.remaining())
                        .put(whole)
                        .put(part)
                        .flip(),
                offset);
    }

    private static ByteBuffer head(ByteBuffer bytes, long offset) {
        long base = BatchHeader.parse(bytes, 0).baseOffset();
        return CopiedBatches.recordsBetween(bytes, base, offset)
                .map(head -> BatchHeader.parse(head, 0).copied(head, offset - 1))
                .orElseGet(() -> BatchHeader.copiedGap(base, offset - 1));
    }
}
