package io.barnabas.net.feature.backup.read;

import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.net.feature.copy.batch.CopiedBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.OptionalLong;

/** The cut of {@link CopiedBatches} at a record, which may lie within a batch. */
final class BatchCut {

    private BatchCut() {}

    /** Returns the offset of the first record, from an offset on, whose timestamp is later than a time. */
    static OptionalLong firstAfter(CopiedBatches copied, long fromOffset, long timeMs) throws IOException {
        ByteBuffer all = copied.batches();
        for (int at = all.position(); at < all.limit(); ) {
            BatchHeader batch = BatchHeader.parse(all, at);
            // Some clients leave the largest timestamp unset.
            if (batch.recordCount() > 0 && (batch.maxTimestamp() > timeMs || batch.maxTimestamp() < 0)) {
                try (RecordStream records =
                        RecordStream.open(all.slice(at, batch.sizeInBytes()), batch, RecordStream.Limits.NONE)) {
                    while (records.next()) {
                        if (records.offset() >= fromOffset && records.timestamp() > timeMs) {
                            return OptionalLong.of(records.offset());
                        }
                    }
                } catch (UnreadableRecordsException e) {
                    throw new IOException(
                            "the batch at offset " + batch.baseOffset() + " cannot be read: " + e.getMessage(), e);
                }
            }
            at += batch.sizeInBytes();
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
                .orElseGet(() -> BatchHeader.copiedGap(base, offset - 1));
    }
}
