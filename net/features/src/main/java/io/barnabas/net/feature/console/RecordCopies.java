package io.barnabas.net.feature.console;

import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.net.broker.RecordMemory;
import io.barnabas.net.broker.recordio.PartitionReader;
import io.barnabas.net.broker.recordio.RecordReader;
import io.barnabas.net.broker.recordio.StoredRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Copies whole records for a request that has to wait while it holds them, and so cannot keep the node's memory for reading.
 * The copies are small, except for one request of the node at a time.
 */
public final class RecordCopies implements AutoCloseable {

    private static final int SMALL_BYTES = LargeRecordsTurn.MIN_BYTES;

    private final RecordMemory memory;
    private final LargeRecordsTurn turn;

    /**
     * The first records of a range.
     *
     * @param next the offset to read next; it stays the same only at the end of the log, or if {@code isTooLarge}
     * @param isTooLarge whether the record at {@code next} exceeds the node's limit for one record
     */
    public record Chunk(List<StoredRecord> records, long next, boolean isTooLarge) {}

    /** @param turn is kept from the first large record until this object is closed */
    public RecordCopies(RecordMemory memory, LargeRecordsTurn turn) {
        this.memory = memory;
        this.turn = turn;
    }

    public Chunk read(PartitionReader source, long from, long below) throws IOException {
        Chunk small = read(source, from, below, SMALL_BYTES);
        if (!small.isTooLarge()) {
            return small;
        }
        if (!turn.isHeld()) {
            turn.await();
        }
        return read(source, small.next(), small.next() + 1, memory.largestRecord());
    }

    private Chunk read(PartitionReader source, long from, long below, int maxBytes) throws IOException {
        var copier = new RecordReader.Visitor() {
            final List<StoredRecord> records = new ArrayList<>();
            int room = maxBytes;
            boolean isFull;

            @Override
            public boolean accept(RecordStream record) throws UnreadableRecordsException {
                Optional<StoredRecord> copy = StoredRecord.copy(record, room);
                copy.ifPresent(records::add);
                room -= record.length() + copy.map(one -> one.headers().size()).orElse(0) * StoredRecord.HEADER_BYTES;
                isFull = copy.isEmpty();
                return !isFull;
            }
        };
        long next = new RecordReader(source, memory, SMALL_BYTES, maxBytes)
                .read(from, below, copier)
                .next();
        return new Chunk(copier.records, next, copier.isFull && copier.records.isEmpty());
    }

    @Override
    public void close() {
        turn.release();
    }
}
