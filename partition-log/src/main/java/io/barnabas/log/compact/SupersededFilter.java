package io.barnabas.log.compact;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.KeptRecords;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.TombstoneRules;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.function.BiConsumer;

/**
 * Removes superseded records from batches. A batch without records is removed, unless its header is still needed: it is the
 * last batch of an idempotent producer, or its offsets mark the end of the segment. An unreadable batch is kept.
 */
final class SupersededFilter {

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final KeyMap newest;
    private final long mappedTo;
    private final LastOffsets lastOffsets;
    private final long nowMs;
    private final long deleteRetentionMs;
    private final Removals removals;
    private final DecompressionBudget decompression;
    private final BiConsumer<BatchHeader, UnreadableRecordsException> unreadable;

    /**
     * @param newest the newest offset of each key below {@code mappedTo}
     * @param lastOffsets the last offset of each idempotent producer
     * @param unreadable is told of batches that cannot be read
     */
    SupersededFilter(
            KeyMap newest,
            long mappedTo,
            LastOffsets lastOffsets,
            long nowMs,
            long deleteRetentionMs,
            Removals removals,
            DecompressionBudget decompression,
            BiConsumer<BatchHeader, UnreadableRecordsException> unreadable) {
        this.newest = newest;
        this.mappedTo = mappedTo;
        this.lastOffsets = lastOffsets;
        this.nowMs = nowMs;
        this.deleteRetentionMs = deleteRetentionMs;
        this.removals = removals;
        this.decompression = decompression;
        this.unreadable = unreadable;
    }

    /**
     * Whether a batch would lose records, or be removed.
     *
     * @param writtenTo offset after the last batch of the segment that is written
     */
    boolean changes(ByteBuffer batch, long writtenTo) throws IOException {
        BatchHeader header = BatchHeader.parse(batch, 0);
        if (header.recordCount() == 0) {
            return !isNeeded(header, writtenTo);
        }
        try {
            return !header.isControl() && !choose(batch, header).isWhole();
        } catch (UnreadableRecordsException e) {
            return false;
        }
    }

    /** Returns the batch without superseded records; empty when the batch is removed. */
    ByteBuffer apply(ByteBuffer batch, long writtenTo) throws IOException {
        BatchHeader header = BatchHeader.parse(batch, 0);
        if (header.recordCount() == 0) {
            return isNeeded(header, writtenTo) ? batch : NOTHING;
        }
        if (header.isControl()) {
            return batch;
        }
        try {
            KeptRecords kept = choose(batch, header);
            if (kept.isWhole()) {
                return batch;
            }
            if (kept.isEmpty()) {
                return emptied(header, writtenTo);
            }
            return copy(batch, header, kept);
        } catch (UnreadableRecordsException e) {
            unreadable.accept(header, e);
            return batch;
        }
    }

    /** Returns a batch without any of its records; empty when its header is not needed either. */
    ByteBuffer emptied(BatchHeader header, long writtenTo) throws IOException {
        return isNeeded(header, writtenTo) ? header.withoutRecords() : NOTHING;
    }

    private boolean isNeeded(BatchHeader header, long writtenTo) throws IOException {
        return header.nextOffset() == writtenTo
                || (header.isIdempotent() && lastOffsets.of(header.producerId()) == header.lastOffset());
    }

    private KeptRecords choose(ByteBuffer batch, BatchHeader header)
            throws UnreadableRecordsException, InterruptedIOException {
        OptionalLong horizon =
                header.hasDeleteHorizon() ? OptionalLong.of(header.baseTimestamp()) : OptionalLong.empty();
        try {
            return decompression.read(
                    batch, header, records -> KeptRecords.choose(header, records, record -> stays(record, horizon)));
        } catch (UnreadableRecordsException e) {
            newest.drop();
            throw e;
        }
    }

    private boolean stays(RecordStream record, OptionalLong horizon) throws UnreadableRecordsException {
        if (record.offset() >= mappedTo) {
            return true;
        }
        // A record without a key supersedes none and is superseded by none: as in Kafka it is removed.
        if (record.key(newest) < 0) {
            return false;
        }
        long newestOffset = newest.newest();
        return TombstoneRules.keeps(record.offset(), newestOffset, !record.hasValue(), horizon, nowMs)
                || (record.offset() >= newestOffset && !removals.removes(record.offset()));
    }

    private ByteBuffer copy(ByteBuffer batch, BatchHeader header, KeptRecords kept)
            throws UnreadableRecordsException, InterruptedIOException {
        long memory = RecordStream.memory(batch, header) + KeptRecords.memoryToCopy(header);
        try (DecompressionBudget.Loan loan = decompression.borrow(memory)) {
            long limit = RecordStream.largestDecompressed(header.sizeInBytes());
            return kept.copy(batch, new RecordStream.Limits(limit, loan), nowMs + deleteRetentionMs);
        }
    }
}
