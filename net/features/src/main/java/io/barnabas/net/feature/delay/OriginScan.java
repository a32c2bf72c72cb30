package io.barnabas.net.feature.delay;

import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.net.broker.recordio.RecordReader;
import io.barnabas.net.feature.delay.rules.RecordOrigin;
import io.barnabas.net.feature.delay.rules.TargetLogs;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

/** Finds delivered records in a target partition by their header. Other producers' records may be huge, so none is copied. */
final class OriginScan implements RecordReader.Visitor {

    /** More than the name or the value of an origin header has. */
    private static final int MAX_LENGTH = 64;

    private final Predicate<BatchHeader> wanted;
    private final ObjLongConsumer<RecordOrigin> found;
    private final StringBuilder text = new StringBuilder();
    private long next;
    private long completeFrom;
    private long bytes;

    OriginScan(long from, Predicate<BatchHeader> wanted, ObjLongConsumer<RecordOrigin> found) {
        this.next = from;
        this.completeFrom = from;
        this.wanted = wanted;
        this.found = found;
    }

    /** Returns what has been scanned so far. */
    TargetLogs.Chunk chunk() {
        return new TargetLogs.Chunk(next, completeFrom, bytes);
    }

    /** Notes that the log starts at a later offset. */
    void deletedBelow(long offset) {
        next = offset;
        completeFrom = offset;
    }

    @Override
    public boolean enter(BatchHeader batch, boolean hasRecords) {
        if (batch.recordCount() <= batch.lastOffsetDelta()) {
            completeFrom = batch.nextOffset();
        } else if (batch.baseOffset() > next) {
            completeFrom = batch.baseOffset();
        }
        next = batch.nextOffset();
        bytes += batch.sizeInBytes();
        return wanted.test(batch);
    }

    @Override
    public boolean accept(RecordStream record) throws UnreadableRecordsException {
        for (int left = record.headers(); left > 0; left--) {
            text.setLength(0);
            record.headerKey(this::append);
            boolean isOrigin = RecordOrigin.HEADER.contentEquals(text);
            text.setLength(0);
            if (record.headerValue(this::append) >= 0 && isOrigin) {
                RecordOrigin.parse(text.toString()).ifPresent(origin -> found.accept(origin, record.offset()));
                break;
            }
        }
        return true;
    }

    private void append(byte[] piece, int offset, int length) {
        for (int i = 0; i < length && text.length() < MAX_LENGTH; i++) {
            text.append((char) piece[offset + i]);
        }
    }
}
